package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What one grade costs. By default it is of the reference of swim with its bonus, in the sandbox. */
class GradeBenchmark {

    private static final int BUSY_LOOPS = 4;

    @TempDir
    private Path folder;

    @Test
    void idle() throws Exception {
        grades().measure(Sizes.ROUNDS)
                .print("Seconds of grade PATH", MeasuredCommand::wallSeconds)
                .print("Peak megabytes of grade PATH, all processes", MeasuredCommand::peakMegabytes);
    }

    @Test
    void busy() throws Exception {
        Comparison<MeasuredCommand> grades = grades();
        ExecutorService loops = Executors.newFixedThreadPool(BUSY_LOOPS);
        try {
            for (int loop = 0; loop < BUSY_LOOPS; loop++) {
                loops.execute(GradeBenchmark::spin);
            }
            grades.measure(Sizes.ROUNDS)
                    .print("Seconds of grade PATH beside " + BUSY_LOOPS + " busy loops", MeasuredCommand::wallSeconds);
        } finally {
            loops.shutdownNow();
        }
    }

    /** A handout grades in its own process. The submissions have no bonus. */
    @Test
    void handout() throws Exception {
        List<Launcher> handouts = handouts();
        compare(handouts, "solution", "grade", "swim");
        compare(handouts, "solution", "grade", "swim", "--task", "bootstrap");
        compare(handouts, "mutant:no-indirect-probe", "grade", "swim");
    }

    private static void compare(List<Launcher> handouts, String subject, String... command) throws Exception {
        Comparison<MeasuredCommand> grades = new Comparison<>();
        for (Launcher handout : handouts) {
            SubjectCopy.asLearners(subject, new KitFolder(handout.root()).exercise(Swim.LAB));
            handout.prepared();
            grades.with(handout.name(), () -> graded(handout.run(command)));
        }
        grades.measure(Sizes.ROUNDS)
                .print("Seconds of " + String.join(" ", command) + ", " + subject, MeasuredCommand::wallSeconds);
    }

    /** The whole grade follows one with the same bug. The grade of a task needs no earlier one. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void firstFailure() throws Exception {
        List<Launcher> handouts = handouts();
        compareFirstFailure(handouts, "swim", "grade swim --task bootstrap");
        compareFirstFailure(handouts, "mutant:no-indirect-probe", "grade swim --task indirect_probe");
        compareFirstFailure(handouts, "mutant:no-indirect-probe", "grade swim");
    }

    private static void compareFirstFailure(List<Launcher> handouts, String subject, String command) throws Exception {
        Pattern failure = Pattern.compile("FAILED|not written yet");
        Comparison<Double> waits = new Comparison<>();
        for (Launcher handout : handouts) {
            SubjectCopy.asLearners(subject, new KitFolder(handout.root()).exercise(Swim.LAB));
            handout.prepared();
            waits.with(handout.name(), () -> handout.secondsOnTerminalUntil(failure, command));
        }
        waits.measure(Sizes.ROUNDS).print("Seconds until " + command + " shows a failure", Double::doubleValue);
    }

    private List<Launcher> handouts() throws Exception {
        List<Launcher> handouts = new ArrayList<>();
        for (Launcher kit : Launcher.all()) {
            handouts.add(kit.handout(Files.createTempDirectory(folder, "handout")));
        }
        return handouts;
    }

    /** The loop wants as many different peers as the fanout, even if there are fewer. */
    @Test
    void endlessLoop() throws Exception {
        Path correct = SubjectCopy.submission("solution:rumour", folder.resolve("correct"));
        Path endless = SubjectCopy.submission("solution:rumour", folder.resolve("endless"));
        Path file = endless.resolve("RumourProtocol.java");
        String draw = "sends.add(new Send(left.remove(random.nextInt(left.size())), message));";
        String redraw = "var one = new Send(left.get(random.nextInt(left.size())), message);"
                + " if (!sends.contains(one)) { sends.add(one); }";
        assertThat(Files.readString(file)).contains(draw);
        Files.writeString(file, Files.readString(file).replace(draw, redraw));
        Launcher kit = Launcher.current();
        new Comparison<MeasuredCommand>()
                .with("correct", () -> graded(kit.run("grade", correct.toString(), "--unsafe")))
                .with("with an endless loop", () -> graded(kit.run("grade", endless.toString(), "--unsafe")))
                .measure(Sizes.ROUNDS)
                .print("Seconds of a grade of rumour", MeasuredCommand::wallSeconds);
    }

    private static MeasuredCommand graded(MeasuredCommand grade) {
        assertThat(grade.status()).as(grade.output()).isIn(0, 1);
        return grade;
    }

    @Test
    void roundTrips() throws Exception {
        try (IsolatedSubjects isolated = IsolatedSubjects.start();
                LoadedSubject reference = isolated.load(new Subjects().find("solution"))) {
            GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining())
                    .grade(reference, 1, Optional.empty());

            assertThat(report.isPerfect()).isTrue();
            System.out.printf("%n%-70s %8d%n", "Round trips through the pipe in a grade", reference.roundTrips());
        }
    }

    private Comparison<MeasuredCommand> grades() throws Exception {
        String subject =
                SubjectCopy.submission("solution", folder.resolve("subject")).toString();
        Comparison<MeasuredCommand> grades = new Comparison<>();
        for (Launcher kit : Launcher.all()) {
            grades.with(kit.name(), () -> grade(kit, subject));
        }
        return grades;
    }

    private static MeasuredCommand grade(Launcher kit, String subject) throws Exception {
        // It is the kit's own code: it may run where there is no sandbox.
        MeasuredCommand grade = kit.run("grade", subject, "--unsafe");
        assertThat(grade.output()).contains("score 100.0", "bonus 100.0");
        return grade;
    }

    private static void spin() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }
}
