package gossipkit.tests.quorum.model;

import gossipkit.quorum.Kind;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Mismatch.Fault;
import java.util.List;
import java.util.function.Function;

/**
 * Takes one difficulty out of a failing history.
 *
 * @param change returns the same history if it does not apply
 * @param blame names the cause, if the member is right without that difficulty
 */
record Simplification(Function<Mismatch, History> change, Function<Mismatch, Finding> blame) {

    /** Those of later tasks come first, so that no task is blamed for what only a later one is about. */
    static final List<Simplification> ALL = List.of(
            new Simplification(SimplerHistories::withoutExtremeDates, blames(Task.ROBUST, "R1")),
            new Simplification(without(Standing.BEYOND_LIMITS), blames(Task.FLOOD, "L1")),
            new Simplification(SimplerHistories::withFewSlots, blames(Task.FLOOD, "L2")),
            new Simplification(SimplerHistories::withRoomyLimits, blamesSize("L1")),
            new Simplification(SimplerHistories::withLowNumbers, blamesSize("L2")),
            new Simplification(without(Standing.LAPSED), blamesAdmission(Task.LAPSE, "A3")),
            new Simplification(SimplerHistories::withLastingVoters, blames(Task.LAPSE, "A4")),
            new Simplification(SimplerHistories::withLastingSenders, blames(Task.LAPSE, "A3")),
            new Simplification(SimplerHistories::withoutTimeAndRevocations, Simplification::blameLapse),
            new Simplification(without(Standing.STRANGER), blamesAdmission(Task.ADMIT, "A1")),
            new Simplification(without(Standing.BAD_CERTIFICATE), blamesAdmission(Task.ADMIT, "A2")),
            new Simplification(SimplerHistories::withOneCertificateEach, blames(Task.ADMIT, "A1")),
            new Simplification(Simplification::withoutEarlierReadies, Simplification::blameReadies),
            new Simplification(ofVotes(without(Standing.REPEATED)), blamesCounting("V1")),
            new Simplification(SimplerHistories::withOwnEchoes, blames(Task.READY, "S1")),
            new Simplification(ofVotes(SimplerHistories::withEqualVotesOnly), blamesCounting("V2")),
            new Simplification(ofVotes(SimplerHistories::withProposeFirst), blamesCounting("V2")),
            new Simplification(SimplerHistories::inFirstSlot, blames(Task.DELIVER, "D2")),
            new Simplification(ofEchoing(Simplification::withoutEchoes), blames(Task.READY, "E1")),
            new Simplification(ofEchoing(without(Standing.NOT_FROM_ORIGIN)), blames(Task.ECHO, "E2")),
            new Simplification(SimplerHistories::withoutLargeBroadcasts, blames(Task.PROPOSE, "B2")));

    private static Function<Mismatch, History> without(Standing standing) {
        return mismatch -> mismatch.history().without(standing);
    }

    private static History withoutEchoes(Mismatch mismatch) {
        return mismatch.history().withoutArrivals(arrival -> arrival.kind() == Kind.ECHO);
    }

    private static History withoutEarlierReadies(Mismatch mismatch) {
        return Finding.taskOf(mismatch) == Task.DELIVER
                ? mismatch.history()
                : mismatch.history().withoutArrivals(arrival -> arrival.kind() == Kind.READY);
    }

    /** That change, if a vote has led to a wrong Ready or Deliver. A second one in a slot needs no explanation. */
    private static Function<Mismatch, History> ofVotes(Function<Mismatch, History> change) {
        return mismatch -> (mismatch.aspect() == Aspect.READY || mismatch.aspect() == Aspect.DELIVER)
                        && (mismatch.history().endsWith(Kind.ECHO)
                                || mismatch.history().endsWith(Kind.READY))
                        && mismatch.fault() != Fault.AGAIN
                ? change.apply(mismatch)
                : mismatch.history();
    }

    /** That change, if a Propose was handled wrongly. */
    private static Function<Mismatch, History> ofEchoing(Function<Mismatch, History> change) {
        return mismatch -> (mismatch.aspect() == Aspect.ECHO || mismatch.aspect() == Aspect.CRASH)
                        && mismatch.history().endsWith(Kind.PROPOSE)
                ? change.apply(mismatch)
                : mismatch.history();
    }

    private static Function<Mismatch, Finding> blames(int task, String rule) {
        return mismatch -> new Finding(task, rule, mismatch);
    }

    private static Function<Mismatch, Finding> blamesSize(String rule) {
        return mismatch -> mismatch.aspect() == Aspect.CRASH
                ? new Finding(Task.ROBUST, "R1", mismatch)
                : new Finding(Task.FLOOD, rule, mismatch);
    }

    /** If a step is missing, the refused message has taken the place of a good one. */
    private static Function<Mismatch, Finding> blamesAdmission(int task, String rule) {
        return mismatch -> new Finding(task, mismatch.fault() == Fault.MISSING ? "A4" : rule, mismatch);
    }

    private static Function<Mismatch, Finding> blamesCounting(String rule) {
        return mismatch -> new Finding(Finding.taskOf(mismatch), rule, mismatch);
    }

    /** If time alone makes the difference, the member forgets old slots. */
    private static Finding blameLapse(Mismatch mismatch) {
        History history = mismatch.history();
        Model model = new Model(history.group(), history.own());
        history.calls().forEach(model::expect);
        boolean onlyTime = history.calls().stream().noneMatch(Revoke.class::isInstance)
                && history.calls().stream().anyMatch(Wait.class::isInstance)
                && !model.hasLapsed(history.own())
                && history.arrivals().map(Arrival::certificate).noneMatch(model::hasLapsed);
        return onlyTime ? new Finding(Task.FLOOD, "L2", mismatch) : new Finding(Task.LAPSE, "A5", mismatch);
    }

    private static Finding blameReadies(Mismatch mismatch) {
        boolean again = mismatch.fault() == Fault.AGAIN;
        return switch (mismatch.aspect()) {
            case PROPOSE -> new Finding(Task.PROPOSE, "B1", mismatch);
            case ECHO -> again ? new Finding(Task.FLOOD, "L2", mismatch) : new Finding(Task.READY, "E1", mismatch);
            case SENDING -> new Finding(Task.READY, "S1", mismatch);
            default -> new Finding(Task.DELIVER, again ? "Q3" : "V2", mismatch);
        };
    }
}
