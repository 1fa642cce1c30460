package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

    /** These are quick, so none has to wait for the weekly run. */
    Stream<Entry> quickEntries() throws IOException {
        return Stream.concat(
                Entry.all().stream()
                        .filter(entry -> !entry.isSample() && entry.verdicts().contains(Verdict.FORBIDDEN)),
                Entry.in(Entry.FOLDER.resolveSibling("hostile-25")).stream());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("quickEntries")
    void forbiddenCodeAndNewApisGetTheirVerdicts(Entry entry) {
        itGetsItsVerdict(entry);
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
