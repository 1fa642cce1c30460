package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The rules of admitting, word for word, for the gate of one member. */
final class ExpectedGate {

    private static final int NUMBERS_MAX = 5;

    private final String self;
    private final Scene scene;
    private final SealConfig config;
    private final Map<String, TreeSet<Long>> accepted = new HashMap<>();
    private final Map<String, ExpectedBucket> peers = new HashMap<>();
    private final ExpectedBucket total;
    private final List<Arrival> arrivals = new ArrayList<>();

    ExpectedGate(String self, Scene scene) {
        this.self = self;
        this.scene = scene;
        this.config = scene.config();
        this.total = new ExpectedBucket(config.totalRate());
    }

    /** What a right gate may say now: one verdict, or two where the fraction of a token decides. */
    List<Verdict> verdicts(String from, Sealed message) {
        long now = scene.nowMillis();
        if (!scene.keyring(self).members().contains(message.origin())) {
            return List.of(Verdict.STRANGER);
        } else if (Math.abs(message.timeMillis() - now) > config.maxAge().toMillis()) {
            return List.of(Verdict.STALE);
        } else if (isReplayed(message)) {
            return List.of(Verdict.REPLAYED);
        }
        Verdict checked = scene.isGenuine(message) ? Verdict.ACCEPTED : Verdict.FORGED;
        if (peer(from).surelyHasToken(now) && total.surelyHasToken(now)) {
            return List.of(checked);
        } else if (peer(from).surelyHasNone(now) || total.surelyHasNone(now)) {
            return List.of(Verdict.TOO_MUCH);
        }
        return List.of(checked, Verdict.TOO_MUCH);
    }

    private boolean isReplayed(Sealed message) {
        return message.origin().equals(self)
                || accepted(message.origin()).contains(message.number())
                || isBelowWindow(message);
    }

    boolean isBelowWindow(Sealed message) {
        return !accepted(message.origin()).isEmpty()
                && message.number() <= accepted(message.origin()).last() - config.window();
    }

    boolean hasNoTokenOfItsOwn(Arrival arrival) {
        return peer(arrival.from()).surelyHasNone(arrival.atMillis());
    }

    /** The message has had its due verdict. */
    void follow(Arrival arrival) {
        arrivals.add(arrival);
        if (arrival.isPaidFor()) {
            peer(arrival.from()).take(arrival.atMillis());
            total.take(arrival.atMillis());
        }
        if (arrival.due() == Verdict.ACCEPTED) {
            accepted(arrival.message().origin()).add(arrival.message().number());
        }
    }

    /** The facts that answer the question of that verdict, for the next message. */
    String reason(Verdict question, Arrival next) {
        Sealed message = next.message();
        long age = next.atMillis() - message.timeMillis();
        return switch (question) {
            case STRANGER ->
                Contrast.element(message.origin()) + (next.due() == question ? " is no member" : " is a member");
            case STALE ->
                (age < 0 ? "its time is " + -age + " ms ahead of the clock" : "it is " + age + " ms old")
                        + ", and maxAge is " + config.maxAge().toMillis() + " ms";
            case REPLAYED -> reasonOfNumber(message);
            case TOO_MUCH ->
                "the bucket of " + next.from() + " has " + peer(next.from()).text(next.atMillis())
                        + " tokens, and the bucket of all has " + total.text(next.atMillis());
            default ->
                next.due() == Verdict.ACCEPTED
                        ? "its origin has signed it"
                        : "its origin has not signed it"
                                + scene.sourceOf(message).detail();
        };
    }

    private String reasonOfNumber(Sealed message) {
        TreeSet<Long> numbers = accepted(message.origin());
        if (message.origin().equals(self)) {
            return "its origin is the gate's own member";
        } else if (numbers.isEmpty()) {
            return "nothing of this origin has been accepted";
        } else if (numbers.contains(message.number()) && !isBelowWindow(message)) {
            return "this number has been accepted";
        }
        long below = numbers.last() - message.number();
        return "its number is " + (isBelowWindow(message) ? "" : "new, and ") + Math.abs(below)
                + (below < 0 ? " above" : " below") + " the highest accepted one"
                + (below < 0 ? "" : "; the window is " + config.window());
    }

    /** A gate has no view, so a failure shows what it should hold. Only what bears on the next message. */
    Holdings holdings(Arrival next) {
        List<Long> all = List.copyOf(accepted(next.message().origin()));
        int more = Math.max(0, all.size() - NUMBERS_MAX);
        return Holdings.expectedOf(
                self,
                Map.of(
                        "accepted of " + next.message().origin(),
                        all.subList(more, all.size()) + (more == 0 ? "" : " and " + more + " lower"),
                        "tokens for " + next.from(),
                        peer(next.from()).text(next.atMillis()),
                        "tokens in all",
                        total.text(next.atMillis())));
    }

    String self() {
        return self;
    }

    List<Arrival> arrivals() {
        return arrivals;
    }

    /** The accepted numbers of that origin. */
    TreeSet<Long> accepted(String origin) {
        return accepted.computeIfAbsent(origin, unknown -> new TreeSet<>());
    }

    private ExpectedBucket peer(String from) {
        return peers.computeIfAbsent(from, neighbour -> new ExpectedBucket(config.peerRate()));
    }
}
