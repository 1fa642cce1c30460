package gossipkit.grading.instructor.review;

import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** For {@code kit verify}: with each seed, a mutant must fail its declared task. Classic mistakes must be noticed. */
final class MutantKillReview {

    private final Subjects subjects;
    private final Lab lab;
    private final Grader grader;
    private final long firstSeed;
    private final int seeds;
    private final Set<ClassicMistake> reportedMistakes = new HashSet<>();

    MutantKillReview(Subjects subjects, Grader grader, long firstSeed, int seeds) {
        this.subjects = subjects;
        this.lab = grader.lab();
        this.grader = grader;
        this.firstSeed = firstSeed;
        this.seeds = seeds;
    }

    Finding killed(List<KnownMutant> mutants, String description, Consumer<String> progress) {
        List<String> wrong = new ArrayList<>();
        List<Flaw> flaws = new ArrayList<>();
        for (KnownMutant mutant : mutants) {
            progress.accept("mutant " + (mutants.indexOf(mutant) + 1) + " of " + mutants.size());
            problemOf(mutant).ifPresent(flaw -> {
                wrong.add(mutant.id() + " (" + flaw + ")");
                flaws.add(new Flaw(subjects.kit().sourceOf(mutant), "add a check for it, or declare another task"));
            });
        }
        String detail = wrong.isEmpty() ? mutants.size() + " of " + mutants.size() : "not " + String.join(", ", wrong);
        return new Finding(description + " is killed by the task that it declares", wrong.isEmpty(), detail, flaws);
    }

    private Optional<String> problemOf(KnownMutant mutant) {
        SubjectSources sources = Ungradable.orFault(subjects.mutant(mutant)::sources);
        LoadedSubject loaded = Ungradable.orFault(() -> subjects.load(sources));
        if (mutant.bonus() && changesCodeOutsideTheBonus(sources) && failsOutsideTheBonus(loaded)) {
            return Optional.of("it also fails outside the bonus");
        }
        return firstSurvivingSeed(mutant, loaded).map(seed -> "it passes " + mutant.declared() + " with seed " + seed);
    }

    private boolean changesCodeOutsideTheBonus(SubjectSources mutant) {
        SubjectSources reference = Ungradable.orFault(subjects.reference(lab)::sources);
        return !mutant.base().files().equals(reference.base().files());
    }

    private boolean failsOutsideTheBonus(LoadedSubject subject) {
        LoadedSubject base = new LoadedSubject(subject.name(), lab, subject.instances());
        return !grader.grade(base, firstSeed, Optional.empty()).failures().isEmpty();
    }

    private Optional<Long> firstSurvivingSeed(KnownMutant mutant, LoadedSubject subject) {
        Optional<Item> item = lab.item(mutant.declared());
        List<CheckInfo> candidates =
                new ArrayList<>(item.map(grader.catalogue()::of).orElse(List.of()));
        if (mayShowAnotherClassicMistake(candidates)) {
            reportedMistakes.addAll(grader.grade(subject, firstSeed, item).classicMistakes());
        }
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Optional<CheckInfo> killer = grader.firstKiller(subject, seed, candidates);
            if (killer.isEmpty()) {
                return Optional.of(seed);
            }
            // The check that killed it last usually does so again.
            candidates.remove(killer.get());
            candidates.add(0, killer.get());
        }
        return Optional.empty();
    }

    private boolean mayShowAnotherClassicMistake(List<CheckInfo> candidates) {
        return lab.classicMistakes().stream()
                .filter(mistake -> !reportedMistakes.contains(mistake))
                .anyMatch(mistake -> candidates.stream().map(CheckInfo::id).anyMatch(mistake.checks()::contains));
    }

    /** Checks that each classic mistake was reported for some mutant. Call {@link #killed} first. */
    Finding classicMistakes() {
        List<String> unreported = lab.classicMistakes().stream()
                .filter(mistake -> !reportedMistakes.contains(mistake))
                .map(ClassicMistake::toString)
                .toList();
        String detail = unreported.isEmpty()
                ? lab.classicMistakes().size() + " of " + lab.classicMistakes().size()
                : "no mutant makes " + String.join(", ", unreported);
        return new Finding("each classic mistake is noticed, and nobody passes with it", unreported.isEmpty(), detail)
                .blaming(subjects.kit().card(lab), "each classic mistake needs a mutant that fails its checks");
    }
}
