package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommentsTest {

    private static final List<String> KEYS = List.of("leave.check", "G3");

    @TempDir
    private Path folder;

    @Test
    void anEditedCommentIsNotRemoved() throws IOException {
        Comments earlier = Comments.ofEarlierRun(table("g3,Send more"), KEYS);

        assertThat(Comments.of(table("G3,Send fewer"), KEYS).removalOf(earlier)).isEmpty();
    }

    @Test
    void removedCommentsAreCountedEvenIfTheirCheckIsGone() throws IOException {
        Comments earlier = Comments.ofEarlierRun(table("G3,Send more\nleave.check,Say so\nold.check,Look"), KEYS);

        assertThat(Comments.of(table("G3,Send more\nleave.check,"), KEYS).removalOf(earlier))
                .hasValue("this run removes 2 comments of an earlier run: on leave.check: Say so; on old.check: Look");
    }

    @Test
    void eachUnusedCommentGetsANotice() throws IOException {
        assertThat(Comments.of(table("G3,Send more\nleave.check,Say so"), KEYS).unusedIn(new Gathering(List.of())))
                .extracting(Notice::text)
                .containsExactly(
                        "no report shows your comment on G3, because none lists that mistake",
                        "no report shows your comment on leave.check, because none lists that mistake");
    }

    @Test
    void aCommentOnASubmissionThatIsGoneGetsANotice() throws IOException {
        assertThat(Comments.of(table("Submission:ada,See me"), KEYS).unusedIn(new Gathering(List.of())))
                .extracting(Notice::text)
                .containsExactly(
                        "no report shows your comment on submission: ada, because no submission has that name");
    }

    @Test
    void manyUnusedCommentsShareOneNotice() throws IOException {
        String rows = IntStream.range(10_000_000, 10_019_000)
                .mapToObj(answer -> "leave.check answer " + answer + ",Look again")
                .collect(Collectors.joining("\n"));

        assertThat(Comments.of(table(rows), KEYS).unusedIn(new Gathering(List.of())))
                .extracting(Notice::text)
                .containsExactly("no report shows 19000 of your comments, such as that on leave.check answer 10000000,"
                        + " because none has their mistakes or names");
    }

    @Test
    void linesOnTheSameMistakeAreJoinedInTheirOrder() throws IOException {
        assertThat(Comments.of(table("G3,One\nleave.check,Other\ng3,Two"), KEYS).byKey())
                .containsEntry("G3", "One\nTwo");
    }

    private Table table(String rows) throws IOException {
        Path file = Files.writeString(folder.resolve("comments.csv"), "check,comment\n" + rows);
        return Table.read(file, Comments.LAYOUT, warning -> {});
    }
}
