package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class BusyFileTest {

    private final Deque<IOException> refusals =
            new ArrayDeque<>(List.of(new FileSystemException("in use"), new AccessDeniedException("scanned")));

    @Test
    void aChangeIsMadeOnceTheFileIsFree() throws IOException {
        BusyFile.retry(this::change, 3);

        assertThat(refusals).isEmpty();
    }

    @Test
    void aFileThatStaysOpenIsAnError() {
        assertThatThrownBy(() -> BusyFile.retry(this::change, 2)).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void otherFailuresAreNotTriedAgain() {
        refusals.addFirst(new NoSuchFileException("gone"));

        assertThatThrownBy(() -> BusyFile.retry(this::change, 9)).isInstanceOf(NoSuchFileException.class);
    }

    private void change() throws IOException {
        if (!refusals.isEmpty()) {
            throw refusals.remove();
        }
    }
}
