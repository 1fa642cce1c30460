package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.classroom.KnownMistakes;
import gossipkit.grading.instructor.classroom.KnownMistakes.KnownMistake;
import gossipkit.tests.swim.LeaveChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real mutants, and of the checks those of one item. */
class KeptMistakesTest {

    private final List<KnownMutant> mutants = new KnownMutants(KitFolder.find())
            .list().stream()
                    .filter(mutant -> mutant.declared().equals("leave"))
                    .limit(2)
                    .toList();

    private final List<Integer> graded = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path kept;

    @Test
    void saysAtWhichChecksTheyFail() {
        KnownMistakes found = known(1);

        assertThat(found.absence()).isEmpty();
        assertThat(found.all()).extracting(KnownMistake::id).containsExactly(id(0), id(1));
        assertThat(found.all())
                .allSatisfy(one -> assertThat(one.failed()).isNotEmpty().allMatch(check -> check.startsWith("leave.")));
    }

    @Test
    void asksOnceForASeed() {
        KnownMistakes first = known(1);
        int grades = graded.size();

        assertThat(known(1)).isEqualTo(first);
        assertThat(graded).hasSize(grades);
        known(2);
        assertThat(graded).hasSize(2 * grades);
    }

    @Test
    void asksAgainIfWhatWasKeptIsEditedOrOutdated() throws IOException {
        KnownMistakes first = known(1);
        Path file;
        try (Stream<Path> files = Files.list(kept)) {
            file = files.findFirst().orElseThrow();
        }

        Files.writeString(file, Files.readString(file).replace("leave.", "other."));
        assertThat(known(1)).isEqualTo(first);
        Files.move(file, kept.resolve("mutants-0123-1.json"));
        assertThat(known(1)).isEqualTo(first);

        assertThat(notices)
                .satisfiesExactly(
                        edited -> assertThat(edited).startsWith(file + " is damaged or was edited"),
                        outdated -> assertThat(outdated).contains("another version of the kit"));
    }

    @Test
    void aKitWithoutMutantsHasNone() {
        KnownMistakes none = mistakes(() -> {
                    throw new UsageError("this kit has no mutants");
                })
                .known(Seed.of(1), kept);

        assertThat(none).isEqualTo(KnownMistakes.absent("this kit has no mutants"));
        assertThat(kept).isEmptyDirectory();
    }

    private KnownMistakes known(long seed) {
        return mistakes(() -> mutants).known(Seed.of(seed), kept);
    }

    private KeptMistakes mistakes(Supplier<List<KnownMutant>> catalogue) {
        CheckCatalogue checks = Swim.checks(LeaveChecks.class);
        return new KeptMistakes(
                catalogue,
                new Grader(checks, SuiteSettings.outcomesOnly()),
                (done, total) -> graded.add(done),
                notices::add);
    }

    private String id(int number) {
        return mutants.get(number).id();
    }
}
