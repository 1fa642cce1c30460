package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    private Table table(String rows) throws IOException {
        Path file = Files.writeString(folder.resolve("comments.csv"), "check,comment\n" + rows);
        return Table.read(file, Comments.LAYOUT, warning -> {});
    }
}
