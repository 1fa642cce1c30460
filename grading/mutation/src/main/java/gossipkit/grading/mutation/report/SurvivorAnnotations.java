package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.Survivor;
import gossipkit.grading.report.platform.Annotations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** {@code annotations.txt}: commands for GitHub Actions that mark the survivors without an exclusion, new ones first. */
final class SurvivorAnnotations {

    static final String FILE = "annotations.txt";

    /** GitHub shows no more warnings of one step. */
    private static final int WARNINGS_MAX = 10;

    private static final SurvivorText TEXT = new SurvivorText(UnaryOperator.identity());

    private enum Age {
        NEW("new survivor"),
        /** More of its name survive than before, so one of them is new. */
        MAYBE_NEW("survivor, maybe new"),
        OTHER("survivor");

        private final String title;

        Age(String title) {
            this.title = title;
        }
    }

    /** Target and text take time to find, and most marks are never written. */
    private record Mark(Lab lab, Age age, Supplier<PitTarget> target, Place place, Supplier<String> text) {

        String command(SourceRepository repository) {
            Optional<Place> inRepository = repository
                    .pathOf(target.get(), place.file())
                    .filter(path -> place.line() > 0)
                    .map(path -> new Place(path, place.line()));
            return Annotations.command("warning", inRepository, lab + ": " + age.title, text.get());
        }
    }

    private SurvivorAnnotations() {}

    static String of(List<InstructorReport> reports, Function<Lab, History> histories, SourceRepository repository) {
        List<Mark> marks = new ArrayList<>();
        for (InstructorReport report : reports) {
            History history = histories.apply(report.lab());
            for (MutantResult result : report.matrix().survivors()) {
                Difference difference = report.differences().get(result.mutant().id());
                marks.add(new Mark(
                        report.lab(),
                        age(result, history),
                        () -> PitTarget.reference(report.lab(), repository.kit()),
                        new Place(difference.file(), difference.firstLine()),
                        () -> TEXT.of(result, difference)));
            }
            report.pit().all().forEach(outcome -> addPit(outcome, report.lab(), history, marks));
        }
        String warnings = marks.stream()
                .sorted(Comparator.comparing(Mark::age))
                .limit(WARNINGS_MAX)
                .map(mark -> mark.command(repository))
                .collect(Collectors.joining());
        String rest = WARNINGS_MAX + " of " + marks.size() + " survivors are marked. The report has all.";
        return warnings
                + (marks.size() > WARNINGS_MAX
                        ? Annotations.command("notice", Optional.empty(), "survivors", rest)
                        : "");
    }

    private static Age age(MutantResult written, History history) {
        boolean survivedBefore = history.last()
                .map(last -> last.mutants().get(written.mutant().id()))
                .filter(fate -> fate.is(written.status()))
                .isPresent();
        return history.last().isEmpty() || survivedBefore ? Age.OTHER : Age.NEW;
    }

    private static void addPit(PitOutcome outcome, Lab lab, History history, List<Mark> marks) {
        List<Survivor> survivors = outcome.survivors();
        List<String> now = survivors.stream().map(Snapshot::nameOf).toList();
        for (Survivor one : survivors) {
            if (one.mutation().isOpen()) {
                Optional<List<String>> before = one.target().isReference()
                        ? history.latest(report -> report.pit() == null ? null : report.survivors())
                        : history.latest(report -> report.variants() == null
                                ? null
                                : report.variantSurvivors().orElse(null));
                Age age = before.map(names -> age(Snapshot.nameOf(one), names, now))
                        .orElse(Age.OTHER);
                Place place = new Place(one.mutation().file(), one.mutation().line());
                marks.add(new Mark(lab, age, one::target, place, () -> TEXT.of(one)));
            }
        }
    }

    private static Age age(String name, List<String> before, List<String> now) {
        if (!before.contains(name)) {
            return Age.NEW;
        }
        return Collections.frequency(now, name) > Collections.frequency(before, name) ? Age.MAYBE_NEW : Age.OTHER;
    }
}
