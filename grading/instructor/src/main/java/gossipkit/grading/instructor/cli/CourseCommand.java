package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.importer.FreeTests;
import gossipkit.grading.instructor.authoring.CourseSummary;
import gossipkit.grading.instructor.authoring.NewCourse;
import gossipkit.grading.instructor.authoring.ReplacedFiles;
import gossipkit.grading.instructor.guard.CourseGuard;
import gossipkit.grading.instructor.guard.ReferenceGuard;
import gossipkit.grading.instructor.review.TestsOnlyReview;
import gossipkit.grading.mutation.CourseMarking;
import gossipkit.grading.mutation.MarkedMatrix;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.Samples;
import gossipkit.grading.mutation.Score;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kit course}: creates an instructor's course folder, or checks it and lists what it changes. */
@Command(
        name = "course",
        description = "Write or check the folder of your course: its points, deadlines, checks and mutants.",
        exitCodeList = {"0:done", "2:wrong usage, or a mistake in the course", "4:the grader itself failed"})
final class CourseCommand extends Subcommand {

    @Override
    protected ExitStatus execute() {
        throw new UsageError(KitCommand.of("course", "new", "DIR") + " writes a course, and "
                + KitCommand.of("course", "check") + " checks one");
    }

    @Command(
            name = "new",
            description = "Write a course folder with the default settings. Its comments say what you can change.")
    int write(@Parameters(paramLabel = "DIR", description = "A new or empty folder outside the kit.") Path folder) {
        HandoutGuard.requireOutside(folder);
        CourseFolder course = new CourseFolder(folder);
        NewCourse.write(course, equipment.kit());
        terminal.println("course: " + folder);
        terminal.println("Next: edit " + course.settings() + ", and run "
                + KitCommand.of("course", "check", "--course", folder));
        return ExitStatus.OK.code();
    }

    /** The course's syntax needs no check here: an invalid course is rejected before any command runs. */
    @Command(name = "check", description = "Read the course that --course names, and list what it changes in each lab.")
    int check() {
        CourseFolder course = ActiveCourse.folder()
                .orElseThrow(() -> new UsageError("name the course with --course DIR, or in GOSSIPKIT_COURSE"));
        Labs.all().forEach(lab -> CourseGuard.require(equipment.kit(), lab));
        terminal.println("course: " + Labs.flagship().terms().course().orElse("no name") + ", in " + course.root());
        List<String> unchanged = new ArrayList<>();
        for (Lab lab : Labs.all()) {
            List<String> lines = describe(course, lab);
            if (lines.isEmpty()) {
                unchanged.add(lab.id());
            } else {
                terminal.println("\n" + lab + ", fingerprint " + Fingerprint.of(lab));
                lines.forEach(line -> terminal.println("  " + line));
                new ReplacedFiles(course, equipment.kit())
                        .changesByKit(lab.id())
                        .forEach(terminal::println);
                showLeftOut(lab);
                showCost(lab);
            }
        }
        if (!unchanged.isEmpty()) {
            terminal.println("\nas the kit has them: " + String.join(", ", unchanged));
        }
        CourseFolder.entries(course.drafts())
                .forEach(draft ->
                        terminal.println("not a mutant yet: " + course.root().relativize(draft)));
        Seed seed = Seed.of(new Options.OpenSeed().value());
        Labs.all().forEach(lab -> new ReferenceGuard(equipment, terminal, lab, seed).require(/* insideGrader= */ true));
        Labs.all()
                .forEach(lab ->
                        new TestsOnlyReview(equipment.kit(), lab).warning().ifPresent(terminal::notice));
        Labs.all().stream()
                .flatMap(lab -> Stream.concat(
                        FreeTests.warning(lab, equipment.subjects()).stream(),
                        new CourseSummary(lab).warnings().stream()))
                .forEach(warning -> terminal.notice("warning: " + warning));
        return ExitStatus.OK.code();
    }

    /** Counts the kit's mutants and variants that the course's reference and rules make useless. */
    private void showLeftOut(Lab lab) {
        KitFolder kit = equipment.kit();
        int misfits = equipment.subjects().mutants().misfits(lab).size();
        if (misfits > 0) {
            terminal.println("  mutants that do not fit your reference, and are left out: " + misfits);
        }
        if (!lab.addedRules().isEmpty()) {
            int all = Samples.folders(kit.variants(lab)).size();
            int broken = all - Samples.namesOfVariants(lab, kit).size();
            terminal.println("  variants that break an added rule, and are left out: " + broken + " of " + all);
        }
    }

    /** Only where a record or the cache has the mutants' failures: grading them all would take minutes. */
    private void showCost(Lab lab) {
        List<KnownMutant> written = KnownMutants.ofBase(
                        KnownMutants.of(lab, equipment.mutants().get()))
                .stream()
                .filter(mutant -> !mutant.isGenerated())
                .toList();
        Function<Lab, MutantRun> runs = one -> new InstructorOptions.Seeds().explainedRun(equipment, one);
        CourseMarking.of(Labs.of(lab.id()))
                .filter(any -> !written.isEmpty())
                .map(marking -> MarkedMatrix.of(marking, written, runs))
                .flatMap(MarkedMatrix::losingPoints)
                .ifPresent(score -> showCost(lab, score));
    }

    private void showCost(Lab lab, Score losing) {
        int kept = losing.of() - losing.killed();
        terminal.println("  " + losing.killed() + " of " + losing.of() + " written mutants"
                + (lab.bonus().isPresent() ? " outside the bonus" : "") + " lose points or the pass in this course"
                + (kept == 0 ? "" : ", and " + kept + (kept == 1 ? " keeps" : " keep") + " both"));
        if (kept > losing.killed()) {
            terminal.notice("warning: " + lab + ": most written mutants keep full points and pass. "
                    + KitCommand.of("report", "--lab", lab, "--out", "report") + " lists them");
        }
    }

    private static List<String> describe(CourseFolder course, Lab lab) {
        CourseSummary summary = new CourseSummary(lab);
        List<String> lines = new ArrayList<>(summary.changes());
        course.diffs().keySet().stream()
                .filter(diff -> diff.startsWith(course.mutants().resolve(lab.id())))
                .forEach(diff ->
                        lines.add("mutant: " + diff.getFileName().toString().replace(".diff", "")));
        summary.consequences().forEach(line -> lines.add("note: " + line));
        return lines;
    }
}
