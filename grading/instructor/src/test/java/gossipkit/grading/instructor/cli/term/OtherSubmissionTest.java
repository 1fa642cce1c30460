package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.instructor.cli.term.Hosted.State;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.TeachersFolder.Row;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Adds one submission to a finished term, and compares everybody else's rows before and after. Its owner is on the roster
 * or a stranger, and its name and commits resemble those of the others. The property {@code otherSubmissions} sets the
 * number of terms in the long run.
 */
class OtherSubmissionTest {

    /** Her login begins with that of Nancy Lynch. */
    private static final String CLASSMATE = "Nina Lynch-Kay";

    /** A stranger's folder, around somebody's login or team. */
    private static final List<String> NAMES = List.of(
            "ds-versions-mary-%s", "ds-versions-%s-kay", "ds-versions-%s2", "mary-%s", "%s-kay", "ds-versions-mary");

    @TempDir
    private Path folder;

    private RandomGenerator random;

    static LongStream manySeeds() {
        return LongStream.range(1, Long.getLong("otherSubmissions", 16));
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("weekly")
    void moreSubmissionsLeaveMineAlone(long seed) throws IOException {
        anotherSubmissionNeverTakesMineOrRaisesMyMark(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 0)
    @Tag("ci")
    void anotherSubmissionNeverTakesMineOrRaisesMyMark(long seed) throws IOException {
        random = new SplittableRandom(~seed);
        PushedTerm term = new PushedTerm(seed, seed % 4 == 3 ? Looks.RANDOM : Looks.NONE, random.nextBoolean());
        List<Student> others = List.copyOf(term.students);
        Student classmate = term.addTeam("", CLASSMATE).members().getFirst();
        // Where few have handed in, one more folder weighs most.
        int handedIn = any(List.of(1, 2, term.repositories.size(), term.repositories.size()));
        while (term.repositories.size() > handedIn) {
            term.repositories.remove(random.nextInt(term.repositories.size()));
        }
        LocalDateTime now = term.batches.getLast();
        TeachersFolder teacher = new TeachersFolder(term, folder);
        teacher.update(now);
        Map<String, Row> before = teacher.batch("kept", now).rows();

        Hosted added = anotherSubmission(term, classmate);
        teacher.update(added, now);
        Map<String, Row> withKeptPattern = teacher.batch("kept", now).rows();
        Map<String, Row> withNewPattern = teacher.batch("new", now).rows();

        Set<Revision> commits = new Sightings(term, added, now).commits;
        for (Student student : others) {
            String story = "%s among %d, beside %s%n%s"
                    .formatted(student.name, handedIn, added.describe(now), term.describe(student.team, now));
            Row old = before.get(student.name);
            Row kept = withKeptPattern.get(student.name);
            assertNothingIsTakenOrRaised(old, withNewPattern.get(student.name), story);
            assertNothingIsTakenOrRaised(old, kept, story);
            if (!isConnected(term, student, commits, now)) {
                assertThat(kept).as(story).isEqualTo(old);
            } else if (!kept.result().equals(old.result())) {
                assertThat(kept.result()).as(story).isEmpty();
                assertThat(Citations.in(kept.remark())).as(story).containsAnyOf(6, 11);
            }
        }
        for (Map<String, Row> rows : List.of(withKeptPattern, withNewPattern)) {
            assertThat(rows.get(CLASSMATE).submission()).isIn("", added.folder());
        }
    }

    private Hosted anotherSubmission(PushedTerm term, Student classmate) {
        Hosted model = any(term.repositories);
        boolean isOnRoster = random.nextInt(3) == 0;
        String owner = isOnRoster ? classmate.name : "Mary Kay";
        String name = isOnRoster
                ? any(List.of(PushedTerm.PREFIX, "")) + classmate.login()
                : any(NAMES).formatted(any(List.of(model.login(), model.login(), "owls")));
        List<State> pushes = random.nextInt(3) == 0
                ? model.pushes().subList(0, 1 + random.nextInt(model.pushes().size()))
                : new Pusher(term, owner, random).play(random.nextInt(7));
        return new Hosted(name, owner, isOnRoster ? classmate.login() : "mkay", pushes);
    }

    /** Whether the learner wrote one of those commits, or the team has one of them that is not the handout's first. */
    private static boolean isConnected(PushedTerm term, Student student, Set<Revision> commits, LocalDateTime now) {
        return commits.stream().anyMatch(commit -> commit.author.equals(student.name))
                || term.repositoriesOf(student.team).stream()
                        .flatMap(own -> new Sightings(term, own, now).commits.stream())
                        .anyMatch(commit -> commit != term.handout && commits.contains(commit));
    }

    private static void assertNothingIsTakenOrRaised(Row before, Row after, String story) {
        if (!after.mark().isEmpty()) {
            String context = "%s, and before %s: %s".formatted(after, before, story);
            assertThat(after.submission()).as(context).isEqualTo(before.submission());
            assertThat(before.mark()).as(context).isNotEmpty();
            assertThat(Double.valueOf(after.mark())).as(context).isLessThanOrEqualTo(Double.valueOf(before.mark()));
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
