package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a learner waits from a save to the verdict, beside a new {@code grading/kit grade} of the failing item. */
class WatchBenchmark {

    /** Fails the item that is graded last. */
    private static final String MUTANT = "mutant:unbounded-fanout";

    private static final String ITEM = "fanout_limit";

    /** A save is so short that one measurement says little. */
    private static final int ROUNDS_MIN = 3;

    @ParameterizedTest
    @ValueSource(strings = {"none", "process"})
    void measure(String isolation, @TempDir Path folder) throws Exception {
        String subject =
                SubjectCopy.submission(MUTANT, folder.resolve("subject")).toString();
        Launcher kit = Launcher.current();
        Process watch = kit.start("watch", subject, "--isolation", isolation);
        try (BufferedReader screen = watch.inputReader()) {
            awaitVerdict(screen);
            new Comparison<Double>()
                    .with("grading/kit grade --task", () -> grade(kit, subject, isolation))
                    .with("a save under grading/kit watch", () -> save(Path.of(subject), screen))
                    .measure(Math.max(ROUNDS_MIN, Sizes.ROUNDS))
                    .print("Seconds to the verdict on " + ITEM + ", isolation " + isolation, Double::doubleValue);
        } finally {
            watch.descendants().forEach(ProcessHandle::destroy);
            watch.destroy();
        }
    }

    private static double grade(Launcher kit, String subject, String isolation) throws Exception {
        MeasuredCommand grade = kit.run("grade", subject, "--task", ITEM, "--isolation", isolation);
        assertThat(grade.output()).contains(ITEM + ".");
        return grade.wallSeconds();
    }

    private static double save(Path subject, BufferedReader screen) throws IOException {
        long start = System.nanoTime();
        Files.writeString(subject.resolve(Swim.FILE), "// saved\n", StandardOpenOption.APPEND);
        awaitVerdict(screen);
        return (System.nanoTime() - start) / 1e9;
    }

    /** Returns when the failing item was graded last, and its failure is shown in full. */
    private static void awaitVerdict(BufferedReader screen) throws IOException {
        String graded = "";
        String line = screen.readLine();
        while (line != null && !line.contains("waiting for the next save")) {
            graded = line.contains(" / ") && line.contains("[") ? line : graded;
            line = screen.readLine();
        }
        assertThat(line).as("kit watch has ended").isNotNull();
        assertThat(graded.strip()).startsWith(ITEM);
    }
}
