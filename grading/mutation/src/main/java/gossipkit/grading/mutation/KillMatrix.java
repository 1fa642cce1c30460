package gossipkit.grading.mutation;

import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every known mutant against every check.
 *
 * @param seed the first seed
 * @param seeds with how many seeds in a row
 * @param reference the reference's report with the first seed, or with the first at which a check did not pass
 * @param mutants one result for each, in the catalogue's order; none if the reference fails a check
 * @param misfits the ids of the kit's mutants that are left out, because they do not fit a course's reference
 * @param wholeLab the score of the whole lab, if the results are those of a course's marking
 */
public record KillMatrix(
        long seed,
        int seeds,
        GradeReport reference,
        List<MutantResult> mutants,
        List<String> misfits,
        Optional<Score> wholeLab) {

    /** Drops the results if the reference fails a check, since that check would seem to kill every mutant. */
    public KillMatrix {
        mutants = reference.allFailures().isEmpty() ? mutants : List.of();
    }

    /** The same matrix under a course's marking. The checks of the reference's grade there are its columns. */
    public KillMatrix marked(GradeReport referenceInCourse, List<MutantResult> inCourse) {
        return new KillMatrix(seed, seeds, referenceInCourse, inCourse, misfits, Optional.of(score()));
    }

    /** The ids of the checks that the reference does not pass. */
    public List<String> referenceFails() {
        return reference.allFailures().stream().map(CheckReport::id).toList();
    }

    /** Whether the lab has a mutation score. */
    public boolean hasScore() {
        return referenceFails().isEmpty();
    }

    /** A message for each fault of the lab: a failing reference, or a mutant that does not compile. */
    public List<String> errors() {
        if (!hasScore()) {
            String failures = reference.allFailures().stream()
                    .map(check -> ReferenceCheck.Loss.of(check).text().replace('\n', ' '))
                    .collect(Collectors.joining("; "));
            return List.of("error: " + reference.lab() + " has no mutation score, because its reference does not pass"
                    + " with seed " + reference.header().seed().orElse(seed) + ": " + failures
                    + ". Correct the checks or the reference.");
        }
        return with(MutantResult.Status.NOT_COMPILED).stream()
                .map(result -> "error: " + result.mutant().argument()
                        + " does not compile, so it counts in no score."
                        + " Grade it to see the compiler's message.")
                .toList();
    }

    /** The mutants on which the checks have run. */
    public List<MutantResult> compiled() {
        return mutants.stream()
                .filter(result -> result.status() != MutantResult.Status.NOT_COMPILED)
                .toList();
    }

    private List<MutantResult> with(MutantResult.Status status) {
        return mutants.stream().filter(result -> result.status() == status).toList();
    }

    /** How many were killed. */
    public int killed() {
        return with(MutantResult.Status.KILLED).size();
    }

    /** The seeds, in words. */
    public String seedText() {
        return "seed " + seed + (seeds == 1 ? "" : " and following, " + seeds + " seeds");
    }

    /** The options that choose these seeds; none for the default. */
    public List<Object> seedOptions() {
        return seed == 1 && seeds == 1 ? List.of() : List.of("--seed", seed, "--seeds", seeds);
    }

    /** What to call its mutants: an import generates some. */
    public String kinds() {
        if (written().size() == compiled().size()) {
            return "written mutants";
        }
        return written().isEmpty() ? "generated mutants" : "written and generated mutants";
    }

    /** Those that count for a mutation score. */
    public List<MutantResult> written() {
        return compiled().stream()
                .filter(result -> !result.mutant().isGenerated())
                .toList();
    }

    /** The share of the written mutants that is killed. */
    public Score score() {
        return score(
                written().stream()
                        .filter(result -> result.status() != MutantResult.Status.LEFT_OUT)
                        .toList(),
                result -> result.status() == MutantResult.Status.KILLED);
    }

    /** What the course's marking changes of the score; empty if nothing. */
    public Optional<String> markingNote() {
        return wholeLab.flatMap(score()::besides);
    }

    /** Counts and names the {@link #misfits}; empty if there are none. */
    public Optional<String> misfitNote() {
        return misfits.isEmpty()
                ? Optional.empty()
                : Optional.of("mutants that do not fit this course's reference, and are left out: " + misfits.size()
                        + " (" + String.join(", ", misfits) + ")");
    }

    /** The score, with that of the whole lab if it differs. */
    public String scoreText() {
        return score() + markingNote().map(note -> " (" + note + ")").orElse("");
    }

    private static Score score(List<MutantResult> all, Predicate<MutantResult> counts) {
        return new Score((int) all.stream().filter(counts).count(), all.size());
    }

    /** The mutants that no check caught. */
    public List<MutantResult> survivors() {
        return with(MutantResult.Status.SURVIVED);
    }

    /** The share of the mutants whose first failure names the rule in their header. */
    public Score firstFailures() {
        return score(withRule().toList(), MutantResult::leadsToItsRule);
    }

    /** Those of an imported lab may name none. */
    private Stream<MutantResult> withRule() {
        return compiled().stream().filter(result -> !result.mutant().rule().isEmpty());
    }

    /** The share of the mutants with a changed line among their suspects, if their grades have explained failures. */
    public Score suspects() {
        return score(compiled(), MutantResult::leadsToItsLine);
    }

    /** The mutants whose first failure does not name their rule. */
    public List<MutantResult> misleading() {
        return withRule().filter(result -> !result.leadsToItsRule()).toList();
    }

    /** What each check is good for, in the catalogue's order. The guarantees that are killers come last. */
    public List<CheckKills> checks() {
        Stream<CheckKills> ofTasks = reference.allItems().stream()
                .flatMap(item -> item.checks().stream())
                .map(check -> CheckKills.of(check.id(), check.rules(), mutants));
        Stream<CheckKills> ofGuarantees = reference.lab().guarantees().stream()
                .map(guarantee -> CheckKills.of(guarantee.check(), List.of(), mutants))
                .filter(guarantee -> !guarantee.kills().isEmpty());
        return Stream.concat(ofTasks, ofGuarantees).toList();
    }

    /**
     * Whether the reference passed everything, the bonus too, and each mutant was killed by the item that it declares.
     */
    public boolean isAsDeclared() {
        return hasScore() && reference.isPerfect() && mutants.stream().allMatch(MutantResult::isKilledAsDeclared);
    }
}
