package gossipkit.solution.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples in the instructions of the lab are what the reference does. */
class WorkedExamplesTest {

    private static final Path INSTRUCTIONS = Path.of("../exercise/quorum/README.md");
    private static final Pattern EXAMPLE =
            Pattern.compile("(?ms)^### (Task .*?)$.*?Rules that count.*?^```\n(.*?)^```$");
    private static final Pattern THRESHOLD = Pattern.compile("(?m)^\\| (\\d+) \\| (\\d+) \\| (\\d+) \\|$");
    private static final Pattern SETTINGS =
            Pattern.compile("n = (\\d+), f = (\\d+)(?:, maxBroadcasts (\\d+), maxPayload (\\d+))?");
    private static final Pattern CALL = Pattern.compile("(broadcast|revoke)\\((\\w+)\\)");
    private static final Pattern STEP = Pattern.compile("(\\w+) (\\w+) in (\\w+)#(-?\\d+)(?: to all|, (.*))?");
    private static final Authority AUTHORITY = new Authority(Bytes.utf8("secret"));
    private static final Instant LATER = Instant.ofEpochSecond(1);

    private Group group;
    private Quorum member;

    static Stream<Named<String>> examples() throws IOException {
        return EXAMPLE.matcher(Files.readString(INSTRUCTIONS))
                .results()
                .map(one -> Named.of(one.group(1), one.group(2)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theReferenceDoesWhatTheExampleSays(String example) {
        start(4, 1, 100, 16);
        for (String line : example.lines().toList()) {
            Matcher settings = SETTINGS.matcher(line);
            String[] columns = line.split(" {2,}");
            if (settings.matches()) {
                start(
                        number(settings, 1, 0),
                        number(settings, 2, 0),
                        number(settings, 3, 100),
                        number(settings, 4, 16));
            } else {
                assertThat(call(columns[0]))
                        .as(line)
                        .containsExactlyInAnyOrderElementsOf(actions(columns.length > 1 ? columns[1] : "nothing"));
            }
        }
    }

    @Test
    void theTableHasTheThresholdsOfTheReference() throws IOException {
        List<MatchResult> rows =
                THRESHOLD.matcher(Files.readString(INSTRUCTIONS)).results().toList();

        assertThat(rows).hasSize(4).allSatisfy(row -> {
            start(number(row, 1, 0), number(row, 2, 0), 1, 1);
            assertThat(IntStream.rangeClosed(1, group.members().size())
                            .filter(node ->
                                    !call("node" + node + ": Echo x in node1#0").isEmpty()))
                    .containsExactly(number(row, 3, 0));
        });
    }

    private static int number(MatchResult match, int group, int otherwise) {
        return match.group(group) == null ? otherwise : Integer.parseInt(match.group(group));
    }

    private void start(int members, int faults, int maxBroadcasts, int maxPayload) {
        List<Address> addresses = IntStream.rangeClosed(1, members)
                .mapToObj(node -> address("node" + node))
                .toList();
        group = new Group("bank", addresses, faults, maxBroadcasts, maxPayload);
        member = new QuorumMember(group, certificate("node1", null), AUTHORITY, InstantSource.fixed(Instant.EPOCH));
    }

    private List<QuorumAction> call(String text) {
        Matcher call = CALL.matcher(text);
        if (!call.matches()) {
            String[] parts = text.split(": ");
            return member.handleMessage(address(parts[0]), message(parts[0], step(parts[1])));
        } else if (call.group(1).equals("broadcast")) {
            return member.broadcast(Bytes.utf8(call.group(2)));
        }
        member.revoke(Long.parseLong(call.group(2)));
        return List.of();
    }

    private List<? extends QuorumAction> actions(String text) {
        return switch (text.split(" ")[0]) {
            case "nothing" -> List.of();
            case "Refuse" -> List.of(new Refuse());
            case "Deliver" ->
                List.of(new Deliver(slot(step(text)), Bytes.utf8(step(text).group(2))));
            default ->
                group.members().stream()
                        .map(to -> new Send(to, message("node1", step(text))))
                        .toList();
        };
    }

    private static MatchResult step(String text) {
        Matcher step = STEP.matcher(text);
        assertThat(step.matches()).as(text).isTrue();
        return step;
    }

    private static Slot slot(MatchResult step) {
        return new Slot(address(step.group(3)), Long.parseLong(step.group(4)));
    }

    private static QuorumMessage message(String sender, MatchResult step) {
        Kind kind = Kind.valueOf(step.group(1).toUpperCase(Locale.ROOT));
        return new QuorumMessage(kind, slot(step), Bytes.utf8(step.group(2)), certificate(sender, step.group(5)));
    }

    private static Certificate certificate(String sender, String oddity) {
        Address holder = address(sender);
        long serial = sender.startsWith("node") ? Long.parseLong(sender.substring("node".length())) : 0;
        return switch (oddity == null ? "usual" : oddity) {
            case "usual" -> AUTHORITY.issue("bank", holder, serial, LATER);
            case "second" -> AUTHORITY.issue("bank", holder, 1_000 + serial, LATER);
            case "expired" -> AUTHORITY.issue("bank", holder, serial, Instant.EPOCH);
            case "other group" -> AUTHORITY.issue("shop", holder, serial, LATER);
            case "forged" -> new Authority(Bytes.utf8("guess")).issue("bank", holder, serial, LATER);
            case "node2's" -> certificate("node2", null);
            default -> throw new AssertionError("no such certificate: " + oddity);
        };
    }

    private static Address address(String name) {
        return new Address(name, 7946);
    }
}
