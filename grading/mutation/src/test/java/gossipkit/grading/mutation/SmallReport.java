package gossipkit.grading.mutation;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.report.Difference;
import gossipkit.grading.mutation.report.InstructorReport;
import gossipkit.grading.mutation.report.ReportProvenance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** A reference of one file, two checks, two mutants, and three mutations by PIT. */
public final class SmallReport {

    public static final String SOURCE = "class Pinger {\n    int one() {\n        return 1;\n    }\n}\n";
    public static final String ANSWERS = "ping_ack.ping-is-answered-with-an-ack";
    public static final String SILENCE = "ping_ack.silence-is-noticed";

    public static final PitFindings NO_PIT = new PitFindings(PitOutcome.missing("reference", false), List.of());

    private SmallReport() {}

    public static PitOutcome ofReference(PitResults results) {
        return ofReference(results, exclusions());
    }

    public static PitOutcome ofReference(PitResults results, EquivalentMutations exclusions) {
        return PitOutcome.current(target(true, "solution"), results, exclusions, ResultOrigin.CACHE);
    }

    public static EquivalentMutations exclusions(String... lines) {
        return EquivalentMutations.parse(List.of(lines), "");
    }

    public static PitOutcome ofVariant(String name, PitResults results) {
        return new PitOutcome(
                "variant " + name,
                Optional.of(results),
                false,
                Optional.of(target(false, name)),
                List.of(),
                List.of(ResultOrigin.NOW),
                Optional.empty());
    }

    private static PitTarget target(boolean isReference, String name) {
        return new PitTarget(isReference, new SubjectSources(name, Swim.LAB, sources(SOURCE)), Path.of("kit"));
    }

    public static InstructorReport with(InstructorReport report, PitFindings pit) {
        return report.with(pit);
    }

    public static InstructorReport report() {
        return report(List.of(ANSWERS), Status.SURVIVED);
    }

    /** Where those checks kill the first mutant, and that becomes of the second, which is hostile. */
    public static InstructorReport report(List<String> killers, Status other) {
        MutantResult killed = new MutantResult(
                new KnownMutant(
                        Swim.LAB, "mute", "says nothing", "P3", "sheet", "ping_ack", "\"Who asks?\"", "Others do."),
                killers.isEmpty() ? Status.SURVIVED : Status.KILLED,
                Optional.empty(),
                new Points(893),
                Optional.empty(),
                Map.of(Swim.item("ping_ack"), Points.of(10)),
                killers,
                List.of(),
                Optional.empty());
        MutantResult second = new MutantResult(
                new KnownMutant(
                        Swim.LAB, "two", "<b>counts</b> & twice", "P2", "kit", "ping_ack", "<script>x</script>", "no"),
                other,
                Optional.empty(),
                Points.of(100),
                Optional.empty(),
                Map.of(),
                other == Status.KILLED ? List.of(ANSWERS, SILENCE) : List.of(),
                List.of(),
                Optional.empty());
        KillMatrix matrix = new KillMatrix(1, 1, reference(), List.of(killed, second), List.of(), Optional.empty());
        return new InstructorReport(
                matrix,
                Map.of(
                        "mute", difference("        return 1;", "        return \"</script>\";"),
                        "two", difference("        return 1;", "        return 2;")),
                List.of(new ExplainedMutant(second, new MutantVerdict(Optional.empty(), Optional.empty()))),
                new ReportProvenance(
                        List.of(ResultOrigin.RECORD, ResultOrigin.NOW),
                        List.of(ResultOrigin.NOW),
                        ResultOrigin.CACHE,
                        Path.of("home/mutation/swim")),
                new PitFindings(pit(), List.of()),
                sources(SOURCE),
                Optional.empty(),
                Optional.empty());
    }

    public static Difference difference(String line, String instead) {
        return Difference.of(sources(SOURCE), sources(SOURCE.replace(line, instead)));
    }

    public static SortedMap<String, String> sources(String text) {
        return new TreeMap<>(Map.of("Pinger.java", text));
    }

    public static PitMutation mutation(String mutator, String status, String... killers) {
        return new PitMutation(
                "Pinger.java",
                3,
                "return 1;",
                "Pinger.one",
                mutator,
                0,
                "replaced 1 with 0",
                status,
                List.of(killers),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                MutantFailures.NONE);
    }

    private static PitOutcome pit() {
        PitMutation equivalent = mutation("MathMutator", "SURVIVED");
        return ofReference(
                new PitResults(List.of(
                        mutation("InlineMutator", "KILLED", ANSWERS),
                        equivalent,
                        mutation("ReturnMutator", "NO_COVERAGE"))),
                exclusions(equivalent.key(), "    equivalent: It is 1 anyway."));
    }

    private static GradeReport reference() {
        ItemReport item = new ItemReport(
                Swim.item("ping_ack"),
                Points.of(10),
                List.of(check(ANSWERS, Swim.rule("P3")), check(SILENCE, Swim.rule("P2"))));
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "solution", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                List.of(item),
                "");
    }

    private static CheckReport check(String id, Rule rule) {
        return new CheckReport(
                id,
                false,
                false,
                List.of(rule),
                Outcome.PASSED,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }
}
