package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the clause that a wrong verdict of {@code admit} breaks in the lab "seal". The rules test a message in a fixed
 * order, so the first test that the subject gets wrong is blamed. The subject's state cannot be inspected. So where
 * earlier messages may be the cause, a control run replays the history without them on a new instance.
 */
final class Diagnosis {

    /** A rate limit that no history comes near. */
    private static final int AMPLE_RATE = 100_000;

    private final Scene scene;
    private final ExpectedGate model;
    private final List<Arrival> earlier;
    private final Arrival last;
    private final Verdict actual;
    private final SealConfig config;

    /** @param model the model, in its state before the last message */
    Diagnosis(Scene scene, ExpectedGate model, Arrival last, Verdict actual) {
        this.scene = scene;
        this.model = model;
        this.earlier = model.arrivals();
        this.last = last;
        this.actual = actual;
        this.config = scene.config();
    }

    /** Describes the failure. The constants of {@link Verdict} are in the order in which the rules test a message. */
    RuleBroken of(List<Verdict> allowed) {
        Verdict deciding = Stream.of(Verdict.values())
                .filter(verdict -> verdict == actual || verdict == last.due())
                .findFirst()
                .orElseThrow();
        String clause = switch (deciding) {
            case STRANGER -> actual == deciding ? "A1.members-pass" : "A1.stranger";
            case STALE -> actual == deciding ? "A2.fresh-passes" : ageMillis() > 0 ? "A2.too-old" : "A2.too-far-ahead";
            case REPLAYED -> actual == deciding ? ofFalseReplay() : ofMissedReplay();
            case TOO_MUCH -> actual == deciding ? ofFalseLimit() : ofUnenforcedLimit();
            case FORGED ->
                actual == deciding
                        ? "A5.true-signature-passes"
                        : isSignedByMember() ? "A5.the-origins-key" : "A5.forgery";
            case ACCEPTED -> "A6.accepted";
        };
        String verdicts = allowed.stream().map(Verdict::name).collect(Collectors.joining(" or "));
        return new RuleBroken(
                clause,
                verdicts + " for " + Tale.name(last.message(), last.from()) + " (" + model.reason(deciding, last) + ")",
                String.valueOf(actual));
    }

    private long ageMillis() {
        return last.atMillis() - last.message().timeMillis();
    }

    private boolean isSignedByMember() {
        return !scene.sourceOf(last.message()).remark().isEmpty();
    }

    /** The clause for a new message that the subject calls REPLAYED. A message's origin is its stated author. */
    private String ofFalseReplay() {
        Predicate<Arrival> accepted = one -> one.due() == Verdict.ACCEPTED;
        if (changesWithOnly(one -> one.due() != Verdict.FORGED)) {
            return "A6.a-forgery-leaves-nothing";
        } else if (changesWithOnly(accepted)) {
            return "A6.a-refusal-leaves-nothing";
        } else if (changesWithOnly(accepted.and(this::isOfSameOrigin))) {
            return "A3.each-origin";
        } else if (model.accepted(last.message().origin()).isEmpty() || !changesWithOnly(one -> false)) {
            return "A3.first-is-new";
        }
        return last.message().number() > model.accepted(last.message().origin()).last()
                ? "A3.higher-is-new"
                : "A3.inside-the-window";
    }

    private String ofMissedReplay() {
        List<Arrival> run = only(one -> one.due() == Verdict.ACCEPTED);
        run.set(run.size() - 1, last.with(scene.signedBy(last.message().origin(), last.message())));
        if (actual != Verdict.ACCEPTED && isReplayed(run)) {
            return "A3.before-token-and-signature";
        } else if (last.message().origin().equals(model.self())) {
            return "A3.own-message";
        } else if (isReplayed(run)) {
            return "A3.whatever-was-refused";
        } else if (isReplayed(
                run.stream().map(one -> one.broughtBy(last.from())).toList())) {
            return "A7";
        } else if (isReplayed(run.stream().filter(this::isOfSameOrigin).toList())) {
            return "A3.each-origin";
        }
        return model.isBelowWindow(last.message()) ? "A3.below-the-window" : "A3.accepted-before";
    }

    private boolean isReplayed(List<Arrival> run) {
        return play(config.withPeerRate(AMPLE_RATE).withTotalRate(AMPLE_RATE), run) == Verdict.REPLAYED;
    }

    private boolean isOfSameOrigin(Arrival one) {
        return one.message().origin().equals(last.message().origin());
    }

    private String ofFalseLimit() {
        List<Arrival> paid = only(Arrival::isPaidFor);
        if (play(config, List.of(last)) == actual) {
            return "L1.full-at-first";
        } else if (changesWithOnly(one -> one.isPaidFor() || one.due() == Verdict.TOO_MUCH)) {
            return "L3.only-a-check-costs";
        } else if (changesWithOnly(Arrival::isPaidFor)) {
            return "L3.both-or-neither";
        } else if (play(config.withTotalRate(AMPLE_RATE), paid) == actual
                && changesWithOnly(one -> one.isPaidFor() && one.from().equals(last.from()))) {
            return "L2.a-bucket-for-each";
        }
        return paid.get(0).atMillis() < last.atMillis() ? "L1.tokens-come-back" : "L1.full-at-first";
    }

    private String ofUnenforcedLimit() {
        List<Arrival> run = only(one -> one.isPaidFor() || one.due() == Verdict.TOO_MUCH);
        UnaryOperator<String> oneOrigin = any -> last.message().origin();
        List<Arrival> atOnce = run.stream().map(one -> one.at(last.atMillis())).toList();
        if (run.stream().anyMatch(one -> !scene.isGenuine(one.message())) && hitsLimit(run, UnaryOperator.identity())) {
            return "A4.before-the-signature";
        } else if (!atOnce.equals(run) && !hitsLimit(run, oneOrigin) && hitsLimit(atOnce, oneOrigin)) {
            return "L1.no-more-than-the-rate";
        }
        return model.hasNoTokenOfItsOwn(last) ? "L2.limit-of-a-neighbour" : "L2.limit-of-all";
    }

    /** Whether the last verdict is TOO_MUCH if each message is replaced with a genuine, new and fresh one. */
    private boolean hitsLimit(List<Arrival> run, UnaryOperator<String> origins) {
        List<Arrival> genuine = new ArrayList<>();
        for (Arrival one : run) {
            String origin = origins.apply(one.message().origin());
            Sealed plain = new Sealed(
                    origin, genuine.size() + 1, one.atMillis(), one.message().payload(), Bytes.of());
            genuine.add(one.with(scene.signedBy(origin, plain)));
        }
        return play(config, genuine) == Verdict.TOO_MUCH;
    }

    /** Returns the earlier messages that match, followed by the last message. */
    private List<Arrival> only(Predicate<Arrival> kept) {
        List<Arrival> run = new ArrayList<>(earlier.stream().filter(kept).toList());
        run.add(last);
        return run;
    }

    /** Whether the last verdict changes if only the matching earlier messages come before it. */
    private boolean changesWithOnly(Predicate<Arrival> kept) {
        return !earlier.stream().allMatch(kept) && play(config, only(kept)) != actual;
    }

    private Verdict play(SealConfig settings, List<Arrival> run) {
        Time time = scene.newClock();
        Seal instance = Subject.make(Seal.class, scene.keyring(model.self()), settings, time);
        Verdict verdict = null;
        for (Arrival arrival : run) {
            time.pass(arrival.atMillis() - time.millis());
            verdict = instance.admit(Scene.address(arrival.from()), arrival.message());
        }
        return verdict;
    }
}
