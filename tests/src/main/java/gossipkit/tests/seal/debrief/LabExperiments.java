package gossipkit.tests.seal.debrief;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Experiments;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The debrief of "seal": shows three ways in which a correct solution refuses honest messages. */
public final class LabExperiments implements Experiments {

    private static final Map<String, Bytes> KEYS = Map.of("alice", Bytes.utf8("a's key"), "bob", Bytes.utf8("b's key"));
    private static final int PORT = 7000;
    private static final Address BOB = new Address("bob", PORT);
    private static final Bytes NEWS = Bytes.utf8("node3 is up");
    private static final Instant START = Instant.ofEpochMilli(10_000_000);
    private static final InstantSource FIXED_CLOCK = InstantSource.fixed(START);
    private static final int MESSAGES = 90;
    private static final int FORGERIES = 1_500;

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("The newest message comes first", LabExperiments::overtaking),
                new Experiment("A flood from many addresses", LabExperiments::flood),
                new Experiment("A clock that is corrected", LabExperiments::correctedClock));
    }

    private static List<String> overtaking() {
        Seal bob = newSeal("bob", FIXED_CLOCK);
        List<Sealed> inOrder =
                Stream.generate(() -> bob.seal(NEWS)).limit(MESSAGES).toList();
        Stream<Sealed> newestFirst =
                Stream.concat(Stream.of(inOrder.get(MESSAGES - 1)), inOrder.subList(0, MESSAGES - 1).stream());
        return List.of("in order: " + verdicts(inOrder.stream()), "the newest first: " + verdicts(newestFirst));
    }

    private static String verdicts(Stream<Sealed> fromBob) {
        Seal alice = newSeal("alice", FIXED_CLOCK);
        return count(fromBob.map(message -> alice.admit(BOB, message)));
    }

    private static List<String> flood() {
        return List.of("from 1 address: " + flood(1), "from 15 addresses: " + flood(15));
    }

    private static String flood(int addresses) {
        Seal alice = newSeal("alice", FIXED_CLOCK);
        Sealed honest = newSeal("bob", FIXED_CLOCK).seal(NEWS);
        Sealed forged =
                new Sealed("bob", honest.number(), honest.timeMillis(), Bytes.utf8("node3 leaves"), honest.signature());
        String verdicts = count(IntStream.range(0, FORGERIES)
                .mapToObj(sent -> alice.admit(new Address("mallory" + sent % addresses, PORT), forged)));
        return verdicts + ". Then bob's message: " + alice.admit(BOB, honest);
    }

    private static List<String> correctedClock() {
        AtomicReference<Instant> now = new AtomicReference<>(START);
        Seal alice = newSeal("alice", now::get);
        Seal bobAhead = newSeal("bob", InstantSource.fixed(START.plusSeconds(20)));
        List<String> lines = new ArrayList<>();
        lines.add("bob's clock is 20 s ahead: " + alice.admit(BOB, bobAhead.seal(NEWS)));

        now.set(START.plusSeconds(5));
        Seal bob = newSeal("bob", now::get);
        lines.add("5 s later, restarted with the right time: " + alice.admit(BOB, bob.seal(NEWS)));
        now.set(START.plus(Duration.ofHours(1)));
        lines.add("an hour later: " + alice.admit(BOB, bob.seal(NEWS)));
        lines.add("restarted once more: "
                + alice.admit(BOB, newSeal("bob", now::get).seal(NEWS)));
        return lines;
    }

    private static String count(Stream<Verdict> verdicts) {
        return verdicts
                .collect(Collectors.groupingBy(String::valueOf, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(verdict -> verdict.getValue() + " " + verdict.getKey())
                .collect(Collectors.joining(", "));
    }

    private static Seal newSeal(String member, InstantSource clock) {
        return Subject.make(Seal.class, new Keyring(member, KEYS), SealConfig.defaults(), clock);
    }
}
