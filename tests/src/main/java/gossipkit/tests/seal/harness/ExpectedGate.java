package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The rules of admitting, word for word, for the gate of one member. */
final class ExpectedGate {

    private final String self;
    private final Scene scene;
    private final SealConfig config;
    private final Map<String, TreeSet<Long>> accepted = new HashMap<>();
    private final Map<String, ExpectedBucket> peers = new HashMap<>();
    private final ExpectedBucket total;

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
        TreeSet<Long> numbers = accepted(message);
        return message.origin().equals(self)
                || numbers.contains(message.number())
                || !numbers.isEmpty() && message.number() <= numbers.last() - config.window();
    }

    /** The gate has said that, and it was one of {@link #verdicts}. */
    void said(Verdict verdict, String from, Sealed message) {
        if (verdict == Verdict.ACCEPTED || verdict == Verdict.FORGED) {
            peer(from).take(scene.nowMillis());
            total.take(scene.nowMillis());
        }
        if (verdict == Verdict.ACCEPTED) {
            accepted(message).add(message.number());
        }
    }

    private TreeSet<Long> accepted(Sealed message) {
        return accepted.computeIfAbsent(message.origin(), origin -> new TreeSet<>());
    }

    private ExpectedBucket peer(String from) {
        return peers.computeIfAbsent(from, neighbour -> new ExpectedBucket(config.peerRate()));
    }
}
