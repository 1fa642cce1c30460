package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time from the deadline to the marks, if the cohort was graded before and a tenth have pushed since. */
class DeadlineBenchmark {

    private static final int LEARNERS_PER_PUSH = 10;

    private static final String COMMIT = """
            git init -q -b main
            git add .
            git -c user.name="$1" -c user.email="$1@example.org" commit -q -m work
            """;

    @TempDir
    private Path folder;

    private final List<String> mutants = SubjectCopy.mutantsOfSwim();
    private int versions;

    @Test
    void aTenthHavePushedAgain() throws Exception {
        Path course = folder.resolve("course");
        OutputFolder.writeFile(course.resolve("course.yaml"), "labs: {swim: {rules: page}}\n");
        List<String> logins =
                IntStream.range(0, Sizes.REPOSITORIES).mapToObj(n -> "s" + n).toList();
        Files.write(
                folder.resolve("roster.csv"),
                Stream.concat(Stream.of("Login"), logins.stream()).toList());
        for (String login : logins) {
            pushNewCode(login);
        }
        Launcher kit = Launcher.current();
        MavenGrader maven = MavenGrader.in(folder, kit, course);
        System.out.printf("%nSeconds of the first collect and batch: %.2f%n", secondsToMarks(kit));

        List<String> pushed = new ArrayList<>();
        new Comparison<Double>()
                .with("kit collect and kit batch", () -> {
                    pushed.clear();
                    for (int learner = 0; learner < logins.size(); learner += LEARNERS_PER_PUSH) {
                        pushed.add(pushNewCode(logins.get(learner)));
                    }
                    return secondsToMarks(kit);
                })
                // Each run of Maven starts afresh, so its time is proportional to their number.
                .with(
                        MavenGrader.NAME + " on the new code, scaled to all learners",
                        () -> maven.secondsFor(pushed) * logins.size() / pushed.size())
                .measure(Sizes.ROUNDS)
                .print("Seconds for " + logins.size() + " learners", Double::doubleValue);
    }

    /** Returns the mutant. Since there are too few, a class of its own makes each version unlike all others. */
    private String pushNewCode(String login) throws Exception {
        Path repository = Files.createDirectories(folder.resolve("hosted").resolve(login));
        String mutant = mutants.get(versions % mutants.size());
        SubjectCopy.asLearners(mutant, repository);
        Path main = repository.resolve("GossipProtocol.java");
        Files.writeString(main, Files.readString(main) + "final class Version" + versions++ + " {}\n");
        succeeded(MeasuredCommand.run(repository, "bash", "-ec", COMMIT, "bash", login));
        return mutant;
    }

    private double secondsToMarks(Launcher kit) throws Exception {
        String clones = path("clones");
        String roster = path("roster.csv");
        MeasuredCommand collect = kit.run("collect", clones, "--roster", roster, "--from", path("hosted/{login}"));
        MeasuredCommand batch =
                kit.run("batch", clones, "--roster", roster, "--course", path("course"), "--out", path("grades"));
        return succeeded(collect).wallSeconds() + succeeded(batch).wallSeconds();
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private static MeasuredCommand succeeded(MeasuredCommand command) {
        assertThat(command.status()).as(command.output()).isZero();
        return command;
    }
}
