package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.Course;
import gossipkit.grading.instructor.batch.DownloadUnpacker;
import gossipkit.grading.instructor.batch.HandInReader;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.cohort.Comments;
import gossipkit.grading.instructor.cohort.OptionalSteps;
import gossipkit.grading.instructor.cohort.SharedMistake;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.report.marking.MarkingScheme;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options by which {@code kit batch} learns more of a class than its submissions tell. */
final class CourseOptions {

    @Mixin
    private GradebookOptions gradebook;

    @Option(
            names = "--comments",
            paramLabel = "FILE",
            description = "Your comments on shared mistakes, as class.html saves them. They appear in the reports.")
    private Optional<Path> comments = Optional.empty();

    @Option(
            names = "--earlier",
            paramLabel = "DIR",
            description = "Submissions of an earlier cohort, to look for similar sources. May be repeated.")
    private List<Path> earlier = new ArrayList<>();

    @Option(
            names = "--at-deadline",
            description = "Of each git clone, grade the last commit in time, even if the course allows late days.")
    private boolean atDeadline;

    /** @throws UsageError if one of the files is wrong */
    Course course(Equipment equipment, BatchOrder order, GradebookOptions.Opened opened) {
        Lab lab = order.lab();
        CheckCatalogue catalogue = equipment.checks().apply(lab);
        // A hidden check has two names, and the comments may be from a report that showed the other one.
        Map<String, String> shownNames = new HashMap<>();
        new LearnersView(false, true).names(catalogue).forEach((id, masked) -> {
            shownNames.put(id, order.hiddenChecks() ? id : masked);
            shownNames.put(masked, shownNames.get(id));
        });
        List<String> checks = Stream.concat(catalogue.checks().stream(), catalogue.guarantees().stream())
                .map(CheckInfo::id)
                .collect(Collectors.toCollection(ArrayList::new));
        checks.addAll(shownNames.keySet());
        List<String> keys = SharedMistake.possibleKeys(lab, checks);
        Comments said = opened.terms()
                .table("comments", comments, Comments.LAYOUT)
                .map(table -> table.reportIgnored(opened.terms()::tell))
                .map(table -> Comments.of(table, keys).renamed(shownNames))
                .orElse(Comments.NONE);
        opened.terms()
                .warnOfLoss(
                        "comments",
                        Comments.LAYOUT,
                        kept -> said.removalOf(Comments.ofEarlierRun(kept, keys).renamed(shownNames)));
        List<SubjectSources> known = new ArrayList<>();
        new OptionalSteps(opened.gradebook())
                .attempt(
                        "search for copies of the lab's solutions",
                        () -> new CourseLab(equipment.kit(), lab).solutions())
                .ifPresent(known::addAll);
        earlier.forEach(folder -> addEarlier(folder, order, known, opened.terms()::tell));
        return new Course(opened.submissions(), opened.gradebook(), said, known);
    }

    KeptOptions terms(RecordedFolder out, Lab lab, MarkingScheme.Work work, Consumer<String> notices) {
        return gradebook.terms(out, lab, work, notices);
    }

    GradebookOptions.Opened open(
            KitFolder kit,
            BatchOrder order,
            MarkingScheme.Work work,
            KeptOptions kept,
            Path folder,
            DownloadUnpacker unpacked,
            Instant now) {
        HandInReader.Setup reader =
                new HandInReader.Setup(kit, order, unpacked, kept.flag("at-deadline", atDeadline), now);
        return gradebook.open(order.lab(), work, folder, kept, Optional.of(reader));
    }

    private static void addEarlier(
            Path folder, BatchOrder order, List<SubjectSources> known, Consumer<String> warnings) {
        for (Submission old : Submissions.in(folder, order.out()).all()) {
            String name = folder.toAbsolutePath().normalize().getFileName() + "/" + old.name();
            try {
                known.add(old.read(order.lab()).named(order.anonymous() ? "an earlier submission" : name));
            } catch (Ungradable why) {
                warnings.accept(Harmless.line(name + " is not compared: " + why.reason(), Harmless.CHARS_MAX));
            }
        }
    }
}
