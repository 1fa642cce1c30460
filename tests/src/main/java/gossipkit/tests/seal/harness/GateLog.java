package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Holdings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The verdicts of one gate. A gate has no view, so a failure shows what it should hold after those verdicts. */
final class GateLog {

    private static final int NUMBERS_MAX = 5;

    private final String member;
    private final SealConfig config;
    private final List<Arrival> arrivals = new ArrayList<>();

    private record Arrival(long atMillis, String from, Sealed message, Verdict said) {}

    GateLog(String member, SealConfig config) {
        this.member = member;
        this.config = config;
    }

    /** The gate has said that of a message; if the check fails now, it is about this message. */
    void add(long nowMillis, String from, Sealed message, Verdict said) {
        arrivals.add(new Arrival(nowMillis, from, message, said));
        Holdings.offer(this::beforeLast);
    }

    /** Only what bears on the last message. */
    private Holdings beforeLast() {
        Arrival last = arrivals.get(arrivals.size() - 1);
        TreeSet<Long> accepted = new TreeSet<>();
        ExpectedBucket peer = new ExpectedBucket(config.peerRate());
        ExpectedBucket total = new ExpectedBucket(config.totalRate());
        for (Arrival earlier : arrivals.subList(0, arrivals.size() - 1)) {
            if (earlier.said() == Verdict.ACCEPTED
                    && earlier.message().origin().equals(last.message().origin())) {
                accepted.add(earlier.message().number());
            }
            if (earlier.said() == Verdict.ACCEPTED || earlier.said() == Verdict.FORGED) {
                total.take(earlier.atMillis());
                if (earlier.from().equals(last.from())) {
                    peer.take(earlier.atMillis());
                }
            }
        }
        String numbers = "accepted of " + last.message().origin();
        Map<String, String> notes = new HashMap<>(Map.of("last message", age(last)));
        if (!accepted.isEmpty() && accepted.last() >= config.window()) {
            notes.put(numbers, "the window begins at " + (accepted.last() - config.window() + 1));
        }
        return Holdings.expectedOf(
                        member,
                        Map.of(
                                numbers,
                                highest(accepted),
                                "tokens for " + last.from(),
                                peer.text(last.atMillis()),
                                "tokens in all",
                                total.text(last.atMillis())))
                .withNotes(notes);
    }

    private static String highest(TreeSet<Long> numbers) {
        List<Long> all = List.copyOf(numbers);
        int more = Math.max(0, all.size() - NUMBERS_MAX);
        return all.subList(more, all.size()) + (more == 0 ? "" : " and " + more + " lower");
    }

    private static String age(Arrival arrival) {
        long millis = arrival.atMillis() - arrival.message().timeMillis();
        return millis < 0 ? "sealed " + -millis + " ms ahead of this clock" : millis + " ms old";
    }
}
