package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a batch in the sandbox costs, on all cores. */
class BatchBenchmark {

    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final String NO_MUTANTS = "--no-mutants";
    private static final String SECRET = "bench 5e0b7c1f9a3d48e6b2c4f8017d6a93c5";

    @TempDir
    private Path folder;

    private Path lastOut;
    private double lastSeconds;

    /** The class is made of mutants and has a hidden seed, which is the costly case for the comparison with them. */
    @Test
    void time() throws Exception {
        List<Launcher> kits = Launcher.all();
        List<String> mutants = KnownMutants.ofGradedTasks(Swim.LAB, new KnownMutants(KitFolder.find()).list()).stream()
                .limit(Sizes.SUBMISSIONS)
                .map(KnownMutant::argument)
                .toList();
        Path submissions = folder.resolve("submissions");
        for (String mutant : mutants) {
            SubjectCopy.submission(mutant, submissions.resolve(mutant.replace(':', '-')));
        }
        Path seed = Files.writeString(folder.resolve("seed.txt"), SECRET);
        Files.setPosixFilePermissions(seed, PosixFilePermissions.fromString("rw-------"));

        Comparison<Double> rates = new Comparison<>();
        for (Launcher kit : kits) {
            rates.with("batch of " + mutants.size() + ", " + kit.name(), () -> batch(kit, submissions, mutants.size()));
        }
        rates.measure(Sizes.ROUNDS).print("Submissions a minute on " + CORES + " cores", Double::doubleValue);

        Launcher current = kits.get(kits.size() - 1);
        new Comparison<Double>()
                .with(NO_MUTANTS, () -> lastSeconds)
                .with("compared with the mutants", () -> lastSeconds + comparisonSeconds(current, submissions))
                .measure(1)
                .print("Seconds of the first batch of a class", Double::doubleValue);
    }

    /** Starters are the cheapest submissions that go all the way through the grader. */
    @Test
    void memory() throws Exception {
        Launcher kit = Launcher.current();
        Lab lab = Labs.of("versions");
        Comparison<MeasuredCommand> batches = new Comparison<>();
        for (int size : List.of(Sizes.LARGE_BATCH / 10, Sizes.LARGE_BATCH)) {
            Path submissions = folder.resolve("starters-" + size);
            for (int number = 0; number < size; number++) {
                Path copy = SubjectCopy.submission(lab.id(), submissions.resolve("learner-" + number));
                Files.writeString(
                        copy.resolve(lab.exercise().file()), "// " + number + "\n", StandardOpenOption.APPEND);
            }
            batches.with(size + " starters of " + lab, () -> {
                MeasuredCommand batch =
                        kit.run("batch", submissions.toString(), "--lab", lab.id(), "--unsafe", NO_MUTANTS);
                assertThat(batch.output()).contains("graded now: " + size + ";");
                return batch;
            });
        }
        batches.measure(1).print("Peak megabytes of a batch, all processes", MeasuredCommand::peakMegabytes);
    }

    private double batch(Launcher kit, Path submissions, int size) throws Exception {
        lastOut = Files.createTempDirectory(folder, "grades");
        MeasuredCommand batch = run(kit, submissions, NO_MUTANTS);
        assertThat(batch.output()).contains("graded now: " + size + ";");
        lastSeconds = batch.wallSeconds();
        return size * 60 / lastSeconds;
    }

    /** The last batch has kept its grades, so two more calls differ only in the comparison. */
    private double comparisonSeconds(Launcher kit, Path submissions) throws Exception {
        double without = run(kit, submissions, NO_MUTANTS).wallSeconds();
        return run(kit, submissions).wallSeconds() - without;
    }

    /** All submissions are the kit's own: they may run where there is no sandbox. */
    private MeasuredCommand run(Launcher kit, Path submissions, String... more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("batch", submissions.toString(), "--unsafe"));
        arguments.addAll(List.of("--out", lastOut.toString()));
        arguments.addAll(List.of("--hidden-seed", folder.resolve("seed.txt").toString()));
        arguments.addAll(List.of(more));
        MeasuredCommand batch = kit.run(arguments.toArray(String[]::new));
        assertThat(batch.status()).as(batch.output()).isZero();
        return batch;
    }
}
