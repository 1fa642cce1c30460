package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How good the checks of one lab are.
 *
 * @param matrix the known mutants against the checks
 * @param differences what each known mutant changes in the reference, by its id
 * @param pit what PIT found
 * @param sources the text of the reference's files, by name
 * @param changes what is otherwise than in the last report; empty if this is the first
 * @param suggested present if tests were searched for
 */
public record InstructorReport(
        KillMatrix matrix,
        Map<String, Difference> differences,
        PitFindings pit,
        SortedMap<String, String> sources,
        Optional<List<String>> changes,
        Optional<SuggestedTests> suggested) {

    /** The report, not yet compared with an earlier one. */
    static InstructorReport of(KillMatrix matrix, PitFindings pit, SubjectSources reference, KnownMutants mutants) {
        Map<String, Difference> differences = new TreeMap<>();
        for (MutantResult result : matrix.mutants()) {
            SubjectSources mutant = Ungradable.orFault(() -> mutants.sources(result.mutant()));
            differences.put(result.mutant().id(), Difference.of(reference.files(), mutant.files()));
        }
        return new InstructorReport(matrix, differences, pit, reference.files(), Optional.empty(), Optional.empty());
    }

    /** This report with suggested tests. */
    public InstructorReport with(SuggestedTests tests) {
        return new InstructorReport(matrix, differences, pit, sources, changes, Optional.of(tests));
    }

    /** The survivors of the reference or of a variant. */
    public List<Survivor> survivorsOf(PitOutcome outcome) {
        return outcome.survivors().stream()
                .map(one -> new Survivor(
                        one.target(),
                        one.mutation(),
                        suggested.filter(any -> one.target().isReference())))
                .toList();
    }

    /** The sentences to quote about those labs: PIT's total, if no result is missing, and who wrote the exclusions. */
    public static List<String> headline(List<InstructorReport> reports) {
        List<String> sentences = new ArrayList<>();
        PitOutcome total = PitOutcome.sum(
                "all",
                reports.stream().flatMap(report -> report.pit.all().stream()).toList());
        if (total.results().isPresent()) {
            sentences.add("PIT in total: " + total.text() + ".");
        }
        if (reports.stream()
                .anyMatch(report -> report.pit.hasExclusions()
                        && !ActiveCourse.owns(report.lab().id()))) {
            sentences.add("The reasons for the exclusions that come with the kit are model-written, and may be wrong.");
        }
        if (reports.stream()
                .flatMap(report -> report.matrix.mutants().stream())
                .anyMatch(result -> result.mutant().isGenerated())) {
            sentences.add(
                    "Mutants that an import generated are in no mutation score: it kept only those that the tests kill.");
        }
        return sentences;
    }

    /** Whose checks they are. */
    public Lab lab() {
        return matrix.reference().lab();
    }

    /** The seeds of the matrix, in words. */
    public String seedText() {
        return "seed " + matrix.seed() + (matrix.seeds() == 1 ? "" : " and following, " + matrix.seeds() + " seeds");
    }

    /** The share of the written mutants that is killed. */
    public Score score() {
        return matrix.score();
    }

    /** The ids of the rules that no check checks. */
    public List<String> unguarded() {
        Set<String> guarded = matrix.checks().stream()
                .flatMap(check -> check.rules().stream())
                .collect(Collectors.toSet());
        return lab().rules().stream()
                .map(Rule::id)
                .filter(rule -> !guarded.contains(rule))
                .toList();
    }

    /** The same as a list in words. */
    public String unguardedText() {
        return unguarded().isEmpty() ? "none" : String.join(", ", unguarded());
    }

    /** How many known mutants and mutations survive without an exclusion. */
    public long openSurvivors() {
        return matrix.survivors().size() + pit.openSurvivors();
    }

    /** The same in words, which say so if PIT may find more. */
    public String openSurvivorsText() {
        return openSurvivors() + (pit.isComplete() ? "" : " known");
    }

    /** How much has changed since the last report. */
    public String changesText() {
        return changes.map(found -> switch (found.size()) {
                    case 0 -> "no change";
                    case 1 -> "1 change";
                    default -> found.size() + " changes";
                })
                .orElse("first report");
    }

    /** The same, compared with an earlier one. */
    InstructorReport since(Optional<Snapshot> last) {
        Snapshot now = Snapshot.of(this);
        return new InstructorReport(
                matrix, differences, pit, sources, last.map(before -> Changes.between(before, now)), suggested);
    }
}
