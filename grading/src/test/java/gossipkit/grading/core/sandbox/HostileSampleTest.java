package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One hostile submission of each kind. {@link HostileCorpusTest} runs the others. */
@Tag("ci")
class HostileSampleTest extends HostileCorpus {

    @Override
    boolean includes(Entry entry) {
        return entry.isSample();
    }

    @Override
    IsolatedSubjects start(Path folder) {
        return IsolatedSubjects.start();
    }

    @Test
    void eachKindIsInTheSample() throws IOException {
        List<String> kinds = Entry.all().stream().map(Entry::kind).distinct().toList();

        assertThat(entries().map(Entry::kind)).containsExactlyInAnyOrderElementsOf(kinds);
    }

    @Test
    void theCorpusHasNotShrunk() throws IOException {
        assertThat(Entry.all()).hasSizeGreaterThanOrEqualTo(185);
        assertThat(Entry.all())
                .filteredOn(entry -> entry.withoutTheGate().isPresent())
                .hasSizeGreaterThanOrEqualTo(40);
    }
}
