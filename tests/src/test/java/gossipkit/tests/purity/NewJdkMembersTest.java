package gossipkit.tests.purity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new member of an allowed type would pass the gate unseen. So each needs a verdict in new-jdk-members.txt. */
@Tag("ci")
class NewJdkMembersTest {
    private static final int BASELINE = 17;

    private final AllowedTypes allowed = AllowedTypes.inProtocols("none");
    private final Map<String, String> verdicts = new HashMap<>();

    @Test
    void eachMemberSinceJava17IsJudgedAndTheGateAgrees() throws IOException {
        readVerdicts();
        Set<JdkMember> added =
                new HashSet<>(JdkMember.ofRelease(Runtime.version().feature()));
        added.removeAll(JdkMember.ofRelease(BASELINE));

        assertThat(added).map(JdkMember::signature).contains("ceilDiv(int,int)").doesNotContain("floorDiv(int,int)");
        assertThat(added.stream()
                        .filter(member -> !listed(member).equals(atTheGate(member)))
                        .map(member -> member.type() + " " + member.signature() + " is " + listed(member)
                                + " in the list, and " + atTheGate(member) + " at the gate")
                        .sorted())
                .isEmpty();
    }

    private void readVerdicts() throws IOException {
        try (InputStream list = getClass().getResourceAsStream("new-jdk-members.txt")) {
            new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> addVerdicts(line.split(" ")));
        }
    }

    private void addVerdicts(String... words) {
        String verdict = words[0].replace("guarded", "refused");
        if (verdict.equals("closed")) {
            verdicts.put(words[1], verdict);
        }
        Stream.of(words).skip(2).forEach(member -> verdicts.put(words[1] + " " + member, verdict));
    }

    private String listed(JdkMember member) {
        Stream<String> enclosing =
                Stream.iterate(member.type(), name -> name.contains("."), name -> name.replaceFirst("[.$]\\w+$", ""));
        return Stream.concat(Stream.of(member.type() + " " + member.signature()), enclosing)
                .filter(verdicts::containsKey)
                .map(verdicts::get)
                .findFirst()
                .orElse("not judged");
    }

    private String atTheGate(JdkMember member) {
        if (!allowed.allows(member.type())) {
            return "closed";
        }
        String owner = member.type().replace('.', '/');
        // The rules see only the names of parameter types, so a primitive can be written like a class.
        String descriptor =
                member.parameters().stream().map(type -> "L" + type + ";").collect(Collectors.joining("", "(", ")V"));
        Set<String> owners = new OwnClasses().outsideOwners(owner, member.name(), descriptor);
        Optional<Refusal> denied = member.isField()
                ? DeniedMembers.field(owner, member.name())
                : DeniedMembers.IN_PROTOCOLS.method(owners, member.name(), descriptor);
        return denied.isPresent() ? "refused" : "allowed";
    }
}
