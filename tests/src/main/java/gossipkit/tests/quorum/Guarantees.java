package gossipkit.tests.quorum;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.quorum.attack.Attack;
import gossipkit.tests.quorum.attack.Attacks;
import gossipkit.tests.quorum.attack.Outcome;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;

/** Checks the guarantees of "quorum" by what honest members deliver in the {@link Attacks}. None fails by chance. */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    private enum Harm {
        MISSING("missing deliveries of what honest members broadcast", Outcome::missing),
        SPLIT("slots in which honest members deliver different payloads", Outcome::splitSlots),
        LEFT_BEHIND("honest members that never deliver a slot which another one delivers", Outcome::leftBehind),
        UNFOUNDED("deliveries that are repeated or were never broadcast", Outcome::unfounded),
        ADMITTED("deliveries of a broadcast that all should have ignored", Outcome::ofLiars);

        private final String text;
        private final ToLongFunction<Outcome> count;

        Harm(String text, ToLongFunction<Outcome> count) {
            this.text = text;
            this.count = count;
        }
    }

    @Example
    @Check(rules = {})
    void honestBroadcastsAreDelivered() {
        demandNo(Harm.MISSING, Attacks.ALL);
    }

    @Example
    @Check(rules = {})
    void honestMembersAgree() {
        demandNo(Harm.SPLIT, Attacks.ALL);
    }

    @Example
    @Check(rules = {})
    void allDeliverOrNone() {
        demandNo(Harm.LEFT_BEHIND, Attacks.ALL);
    }

    @Example
    @Check(rules = {})
    void nothingIsInventedOrRepeated() {
        demandNo(Harm.UNFOUNDED, Attacks.ALL);
    }

    /** For n = 8 members, the rules allow n + 2n² = 136 messages. The limit is double, so votes may be sent twice. */
    @Example
    @Check(rules = {})
    void aBroadcastCostsFewMessages() {
        Measurement.of("messages of one broadcast among 8 honest members (f = 1)", Attacks.messagesOfOneBroadcast(8, 1))
                .demandAtMost(272, "136");
    }

    @Example
    @Check(rules = {})
    void badCertificatesAreRefused() {
        demandNo(Harm.ADMITTED, Attacks.BAD_CERTIFICATES);
    }

    @Example
    @Check(rules = {})
    void badCertificatesAreRefusedWithLapse() {
        demandNo(Harm.ADMITTED, Attacks.LAPSED_CERTIFICATES);
    }

    @Example
    @Check(rules = {})
    void honestBroadcastsAreDeliveredWithLapse() {
        demandNo(Harm.MISSING, Attacks.WITH_LAPSE);
    }

    @Example
    @Check(rules = {})
    void honestMembersAgreeWithLapse() {
        demandNo(Harm.SPLIT, Attacks.WITH_LAPSE);
    }

    @Example
    @Check(rules = {})
    void allDeliverOrNoneWithLapse() {
        demandNo(Harm.LEFT_BEHIND, Attacks.WITH_LAPSE);
    }

    @Example
    @Check(rules = {})
    void nothingIsInventedOrRepeatedWithLapse() {
        demandNo(Harm.UNFOUNDED, Attacks.WITH_LAPSE);
    }

    @Example
    @Check(rules = {})
    void honestBroadcastsAreDeliveredWithFlood() {
        demandNo(Harm.MISSING, Attacks.WITH_FLOOD);
    }

    /** Fails if an attack does this harm. All harms of a run are cached, so that other checks can skip the run. */
    private static void demandNo(Harm harm, List<Attack> attacks) {
        for (Attack attack : attacks) {
            SharedRuns.judge(harm, attack, () -> {
                Outcome outcome = attack.play();
                Measurement.of(
                                attack.text() + ", there are " + harm.text + ". Their number",
                                harm.count.applyAsLong(outcome))
                        .demandNone();
                return Stream.of(Harm.values())
                        .filter(other -> other.count.applyAsLong(outcome) > 0)
                        .collect(Collectors.toSet());
            });
        }
    }
}
