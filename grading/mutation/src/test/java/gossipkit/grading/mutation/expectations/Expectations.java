package gossipkit.grading.mutation.expectations;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Repeats the run of each failure with the reference. The reference must pass it. And if a {@link Reading} fits the
 * sentence after "expected", the reference must do what the sentence says when it gets the mutant's calls.
 */
public final class Expectations {

    private static final Map<String, List<Reading>> READINGS = Map.of(
            "swim", SwimReadings.ALL,
            "rumour", ProtocolReadings.RUMOUR,
            "broadcast", ProtocolReadings.BROADCAST,
            "quorum", ProtocolReadings.QUORUM,
            "repair", ProtocolReadings.REPAIR,
            "versions", DataReadings.VERSIONS,
            "sets", DataReadings.SETS,
            "sketch", DataReadings.SKETCH,
            "seal", DataReadings.SEAL);

    private static final Reading REFUSAL = Reading.of(
            "(\\w+)\\(.* to throw a NullPointerException",
            (said, twin) -> twin.answerOf(said.group(1)) instanceof NullPointerException);

    /** What the reference shows of a sentence. */
    public enum Result {
        CONFIRMED,
        /** The reference passes the run, but no reading fits the sentence. */
        NOT_READ,
        /** The reference passes the run, but cannot be compared after an earlier choice or mistake of the mutant. */
        PARTED,
        UNTRUE
    }

    private final List<Reading> readings = new ArrayList<>(List.of(REFUSAL));
    private final Map<Result, Integer> counts = new EnumMap<>(Result.class);
    private final LoadedSubject reference;
    private final Replay replay;

    public Expectations(Lab lab, Subjects subjects) throws Ungradable {
        readings.addAll(READINGS.getOrDefault(lab.id(), List.of()));
        reference = subjects.load(subjects.reference(lab).sources().base());
        replay = new Replay(CheckCatalogue.of(lab), new KillSwitch(KillSwitch.limit()));
    }

    /** A line for each failure of the report whose expectation is untrue. */
    public List<String> untrueIn(GradeReport report, LoadedSubject mutant) {
        List<String> untrue = new ArrayList<>();
        for (CheckReport check : report.failures()) {
            Optional<String> expected =
                    check.message().flatMap(message -> message.failure().expected());
            if (expected.isPresent() && check.replay().isPresent()) {
                Result result = judge(expected.get(), Token.parse(check.replay().get()), mutant);
                counts.merge(result, 1, Integer::sum);
                if (result == Result.UNTRUE) {
                    untrue.add(report.subject() + ", " + check.id() + ": expected " + expected.get());
                }
            }
        }
        return untrue;
    }

    public Result judge(String expected, Token run, LoadedSubject mutant) {
        reference.budget().renew();
        if (!replay.run(reference, run).passed()) {
            return Result.UNTRUE;
        }
        ReferenceTwin twin = new ReferenceTwin();
        mutant.budget().renew();
        replay.run(twin.beside(mutant, reference), run);
        List<Boolean> claims = readings.stream()
                .flatMap(reading -> reading.isTrue(expected, twin).stream())
                .toList();
        if (claims.contains(false)) {
            return twin.atEndsOfRuns().allMatch(ReferenceTwin::hadParted) ? Result.PARTED : Result.UNTRUE;
        }
        return claims.isEmpty() ? Result.NOT_READ : Result.CONFIRMED;
    }

    /** How many sentences have had each result. */
    public Map<Result, Integer> counts() {
        return counts;
    }
}
