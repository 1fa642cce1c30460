package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it costs to grade a learner's own tests: five short ones of the lab {@code sets}. */
class OwnTestsBenchmark {

    private static final Path KIT = KitFolder.find().root();
    private static final String LAB = "sets";
    private static final String PACKAGE = "java/gossipkit/exercise/" + LAB + "/";
    private static final String FILE = "ReplicatedSetTest.java";

    private static final String FIFTH_TEST = """
                @Test public void testDelta() {
                    a.add("milk");
                    assertEquals("alive {a:2=bread %d} cloud [a:2]", a.add("bread %<d").toString());
                }
            }
            """;

    @TempDir
    private Path folder;

    /** PIT changes a correct class in a handout, and runs the same tests. */
    @Test
    void againstPit() throws Exception {
        Launcher kit = Launcher.current();
        Path handout = folder.resolve("handout");
        succeeded(kit.run("handout", handout.toString(), "--lab", LAB));
        String right = Files.readString(KIT.resolve("mutants/variants/sets/bits/ReplicatedSet.java"));
        OutputFolder.writeFile(handout.resolve("exercise/src/main/" + PACKAGE + "ReplicatedSet.java"), right);
        Path tests = handout.resolve("exercise/src/test/" + PACKAGE + FILE);
        OutputFolder.writeFile(tests, tests(0));

        new Comparison<MeasuredCommand>()
                .with(
                        "mvn -Pmutation verify in a handout",
                        () -> succeeded(
                                MeasuredCommand.run(handout, "mvn", "-q", "-Pmutation", "verify", "-Dlab=sets")))
                .with("grade-tests", () -> succeeded(kit.run("grade-tests", tests.toString(), "--unsafe")))
                .measure(Sizes.ROUNDS)
                .print("Seconds for five tests", MeasuredCommand::wallSeconds);
    }

    /** No two submissions are identical, so each is graded. */
    @Test
    void batch() throws Exception {
        Path submissions = folder.resolve("submissions");
        for (int number = 0; number < Sizes.TEST_SUBMISSIONS; number++) {
            OutputFolder.writeFile(submissions.resolve("learner-" + number).resolve(FILE), tests(number));
        }
        List<Launcher> kits = Launcher.all();
        Comparison<Double> rates = new Comparison<>();
        kits.forEach(kit -> rates.with(kit.name(), () -> rate(kit, submissions)));
        rates.measure(Sizes.ROUNDS)
                .print("Submissions a minute, batch --tests of " + Sizes.TEST_SUBMISSIONS, Double::doubleValue);
    }

    private double rate(Launcher kit, Path submissions) throws Exception {
        String out = Files.createTempDirectory(folder, "grades").toString();
        MeasuredCommand batch =
                succeeded(kit.run("batch", submissions.toString(), "--tests", "--lab", LAB, "--unsafe", "--out", out));
        assertThat(batch.output()).contains(Sizes.TEST_SUBMISSIONS + " graded");
        return Sizes.TEST_SUBMISSIONS * 60 / batch.wallSeconds();
    }

    private static String tests(int number) throws IOException {
        String four =
                Files.readString(KIT.resolve("grading/src/test/resources/own-tests/ordinary/sets/01-plain/" + FILE));
        return four.substring(0, four.lastIndexOf('}')) + FIFTH_TEST.formatted(number);
    }

    private static MeasuredCommand succeeded(MeasuredCommand command) {
        assertThat(command.status()).as(command.output()).isZero();
        return command;
    }
}
