package gossipkit.tests.seal.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.seal.Sealed;
import gossipkit.tests.RuleBroken;
import java.util.Optional;

/** Rules S1 to S3 for what alice seals in a history. A wrong message says nothing about verdicts, so the run goes on. */
final class OwnMessages {

    private final ObservedGate gate;
    private final Scene scene;
    private Sealed last;
    private RuleBroken mistake;

    OwnMessages(ObservedGate gate, Scene scene) {
        this.gate = gate;
        this.scene = scene;
    }

    /** Her next message; empty from the first wrong one on. */
    Optional<Sealed> seal(Bytes payload) {
        if (mistake == null) {
            try {
                last = demandRight(gate.seal("S1", payload), payload);
            } catch (RuleBroken broken) {
                mistake = broken;
            }
        }
        return mistake == null ? Optional.of(last) : Optional.empty();
    }

    private Sealed demandRight(Sealed own, Bytes payload) {
        demandEqual("S1", "origin", Scene.ALICE, own.origin());
        demandEqual("S1", "payload", payload, own.payload());
        demandEqual("S1", "timeMillis", scene.nowMillis(), own.timeMillis());
        if (last != null) {
            demandEqual("S3", "number", last.number() + 1, own.number());
        }
        gate.demandSignature(own);
        return own;
    }

    Optional<RuleBroken> mistake() {
        return Optional.ofNullable(mistake);
    }
}
