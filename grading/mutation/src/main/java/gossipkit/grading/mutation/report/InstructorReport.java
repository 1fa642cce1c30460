package gossipkit.grading.mutation.report;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.mutation.CheckKills;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.ResultOrigin;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.mutation.SuggestedTests;
import gossipkit.grading.mutation.Survivor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How good the checks of one lab are.
 *
 * @param matrix the known mutants against the checks
 * @param differences what each known mutant changes in the reference, by its id
 * @param classics the mutants that make the classic mistakes
 * @param provenance which results were run now
 * @param pit what PIT found
 * @param sources the text of the reference's files, by name
 * @param changes what is otherwise than in the last report; empty if this is the first
 * @param suggested present if tests were searched for
 */
public record InstructorReport(
        KillMatrix matrix,
        Map<String, Difference> differences,
        List<ExplainedMutant> classics,
        ReportProvenance provenance,
        PitFindings pit,
        SortedMap<String, String> sources,
        Optional<List<String>> changes,
        Optional<SuggestedTests> suggested) {

    /** This report with other results of PIT. */
    public InstructorReport with(PitFindings found) {
        return new InstructorReport(matrix, differences, classics, provenance, found, sources, changes, suggested);
    }

    /** This report with suggested tests. */
    public InstructorReport with(SuggestedTests tests) {
        return new InstructorReport(
                matrix, differences, classics, provenance, pit, sources, changes, Optional.of(tests));
    }

    /** The survivors of the reference or of a variant. */
    public List<Survivor> survivorsOf(PitOutcome outcome) {
        return outcome.survivors().stream()
                .map(one -> new Survivor(
                        one.target(),
                        one.mutation(),
                        one.results(),
                        suggested.filter(any -> one.target().isReference())))
                .toList();
    }

    /** The sentences to quote about those labs: PIT's total, if no result is missing, and who wrote the exclusions. */
    public static List<String> headline(List<InstructorReport> reports) {
        List<String> sentences = new ArrayList<>();
        if (reports.stream().anyMatch(report -> report.pit.variantsPending())) {
            sentences.add("This report was written before PIT began on the variants. It is replaced when PIT ends.");
        }
        PitOutcome total = PitOutcome.sum(
                "all",
                reports.stream().flatMap(report -> report.pit.all().stream()).toList());
        if (total.results().isPresent()) {
            sentences.add("PIT in total: " + total.text() + ".");
        }
        int unmutated = reports.stream()
                .mapToInt(report -> report.pit.unmutated().size())
                .sum();
        if (unmutated > 0) {
            sentences.add("PIT's scores say nothing about "
                    + (unmutated == 1 ? "1 method that has" : unmutated + " methods that have") + " no mutant.");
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

    /** What is wrong with the references, mutants and exclusions of those labs. */
    public static List<String> problems(List<InstructorReport> reports) {
        return reports.stream()
                .flatMap(report -> Stream.concat(
                        report.matrix.errors().stream(),
                        report.pit.problems().stream().map(Object::toString)))
                .distinct()
                .toList();
    }

    /** Whether {@code --with-pit} would add results. */
    public boolean lacksPit() {
        return matrix.hasScore() && !pit.isComplete() && !pit.variantsPending();
    }

    /** Whose checks they are. */
    public Lab lab() {
        return matrix.reference().lab();
    }

    /** The seeds of the matrix, in words. */
    public String seedText() {
        return matrix.seedText();
    }

    /** The share of the written mutants that is killed. */
    public Score score() {
        return matrix.score();
    }

    /** Where the results come from, under a label for each kind that the report has. */
    public Map<String, String> origins() {
        Map<String, List<ResultOrigin>> kinds = new LinkedHashMap<>();
        kinds.put(matrix.kinds(), provenance.mutants());
        kinds.put("classic mutants' verdicts and runs", provenance.classicRuns());
        kinds.put("the reference's grade", List.of(provenance.reference()));
        kinds.put("PIT's mutants of the reference", pit.reference().origins());
        kinds.put(
                "PIT's mutants of the variants",
                pit.variants().stream()
                        .flatMap(variant -> variant.origins().stream())
                        .toList());
        kinds.values().removeIf(List::isEmpty);
        Map<String, String> texts = new LinkedHashMap<>();
        kinds.forEach((label, origins) -> texts.put(label, ResultOrigin.describe(origins)));
        return texts;
    }

    /** The checks of the matrix, and the guarantees that it lacks because they are no mutant's killer. */
    Stream<String> checkIds() {
        return Stream.concat(
                        matrix.checks().stream().map(CheckKills::check),
                        lab().guarantees().stream().map(Guarantee::check))
                .distinct();
    }

    /** The ids of the rules that no check checks. A sentence of a first page has the id of its check. */
    public List<String> unguarded() {
        Set<String> guarded = Stream.concat(
                        checkIds(), matrix.checks().stream().flatMap(check -> check.rules().stream()))
                .collect(Collectors.toSet());
        return lab().rulesInForce().stream()
                .map(Rule::id)
                .filter(rule -> !guarded.contains(rule))
                .toList();
    }

    /** The same as a list in words. */
    public String unguardedText() {
        return unguarded().isEmpty() ? "none" : String.join(", ", unguarded());
    }

    /** The known mutants that survive. PIT's results have the changes of the generated ones too. */
    public List<MutantResult> survivors() {
        return matrix.survivors().stream()
                .filter(result -> !result.mutant().isGenerated()
                        || pit.reference().results().isEmpty())
                .toList();
    }

    /** How many known mutants and mutations survive without an exclusion. */
    public long openSurvivors() {
        return survivors().size() + pit.openSurvivors();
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
                matrix,
                differences,
                classics,
                provenance,
                pit,
                sources,
                last.map(before -> Changes.between(before, now)),
                suggested);
    }
}
