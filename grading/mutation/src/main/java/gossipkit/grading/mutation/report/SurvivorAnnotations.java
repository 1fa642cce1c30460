package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.report.platform.Annotations;
import java.util.ArrayList;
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

    static String of(
            List<InstructorReport> reports,
            Function<InstructorReport, Baseline> baselines,
            SourceRepository repository) {
        List<Mark> marks = new ArrayList<>();
        reports.forEach(report -> addSurvivors(report, baselines.apply(report), repository, marks));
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

    private static void addSurvivors(
            InstructorReport report, Baseline before, SourceRepository repository, List<Mark> marks) {
        Baseline now = Baseline.of(report);
        for (MutantResult result : report.survivors()) {
            Difference difference = report.differences().get(result.mutant().id());
            marks.add(new Mark(
                    report.lab(),
                    age(Baseline.WRITTEN, result.mutant().id(), before, now),
                    () -> PitTarget.reference(report.lab(), repository.kit()),
                    new Place(difference.file(), difference.firstLine()),
                    () -> TEXT.of(result, difference)));
        }
        report.pit().all().stream()
                .flatMap(outcome -> outcome.survivors().stream())
                .filter(one -> one.mutation().isOpen())
                .forEach(one -> marks.add(new Mark(
                        report.lab(),
                        age(
                                one.target().isReference() ? Baseline.REFERENCE : Baseline.VARIANTS,
                                Snapshot.nameOf(one),
                                before,
                                now),
                        one::target,
                        new Place(one.mutation().file(), one.mutation().line()),
                        () -> TEXT.of(one))));
    }

    private static Age age(String score, String name, Baseline before, Baseline now) {
        if (now.newSince(before, score, name) <= 0) {
            return Age.OTHER;
        }
        return before.survivors().get(score).contains(name) ? Age.MAYBE_NEW : Age.NEW;
    }
}
