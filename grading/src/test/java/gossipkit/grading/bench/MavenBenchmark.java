package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sandboxed batch of different wrong submissions, beside Maven. */
class MavenBenchmark {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"true", "page"})
    void time(String rules) throws Exception {
        Path course = folder.resolve("course");
        OutputFolder.writeFile(course.resolve("course.yaml"), "labs: {swim: {rules: " + rules + "}}\n");
        List<String> mutants =
                SubjectCopy.mutantsOfSwim().stream().limit(Sizes.SUBMISSIONS).toList();
        Path submissions = folder.resolve("submissions");
        for (String mutant : mutants) {
            SubjectCopy.asLearners(mutant, Files.createDirectories(submissions.resolve(mutant.replace(':', '-'))));
        }
        List<Launcher> kits = Launcher.all();
        MavenGrader maven = MavenGrader.in(folder, kits.getLast(), course);

        Comparison<Double> ways = new Comparison<>();
        for (Launcher kit : kits.reversed()) {
            ways.with("kit batch of " + kit.name(), () -> batchSeconds(kit, submissions, course));
        }
        ways.with(MavenGrader.NAME, () -> maven.secondsFor(mutants))
                .measure(Sizes.ROUNDS)
                .print("Seconds for " + mutants.size() + " submissions, rules: " + rules, Double::doubleValue);
    }

    private double batchSeconds(Launcher kit, Path submissions, Path course) throws Exception {
        Path out = Files.createTempDirectory(folder, "grades");
        MeasuredCommand batch =
                kit.run("batch", submissions.toString(), "--course", course.toString(), "--out", out.toString());
        assertThat(batch.status()).as(batch.output()).isZero();
        return batch.wallSeconds();
    }
}
