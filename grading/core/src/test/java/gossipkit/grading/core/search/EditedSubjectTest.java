package gossipkit.grading.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditedSubjectTest {

    private static final String FIRST = "class GossipProtocol { int one; }";
    private static final String SECOND = "class GossipProtocol { int two; }";

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeClass() throws IOException {
        file = Files.writeString(folder.resolve(Swim.FILE), FIRST);
    }

    @Test
    void anUnchangedFolderIsNotSearchedAgain() throws Ungradable {
        EditedSubject subject = at(folder);

        assertThat(subject.sources()).isSameAs(subject.sources());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GossipProtocol.java"})
    void seesAnEditThatKeepsSizeAndTime(String path) throws Exception {
        EditedSubject subject = at(folder.resolve(path));
        subject.sources();
        FileTime saved = Files.getLastModifiedTime(file);

        Files.setLastModifiedTime(Files.writeString(file, SECOND), saved);

        assertThat(subject.sources().files()).containsEntry(Swim.FILE, SECOND);
    }

    @Test
    void aClassThatIsGoneIsMissedEachTime() throws Exception {
        EditedSubject subject = at(folder);
        subject.sources();

        Files.delete(file);

        assertThatThrownBy(subject::sources).isInstanceOf(Ungradable.class);
        assertThatThrownBy(subject::sources).isInstanceOf(Ungradable.class);
    }

    private static EditedSubject at(Path path) {
        return new EditedSubject(new Subjects(), path.toString());
    }
}
