package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.output.Backups;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.SmallReport;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BadgeTest {

    private final InstructorReport report = SmallReport.report();

    @TempDir
    private Path out;

    @Test
    void itShowsBothScoresWithoutExcludedMutants() throws Exception {
        new InstructorFolder(out, new Backups()).write(List.of(report));

        assertThat(shown()).isEqualTo("written 50.0 %, PIT 50.0 %");
    }

    @Test
    void aStaleOrMissingScoreIsNoNumber() {
        assertThat(badge(PitOutcome.missing("reference", true))).contains(">written 50.0 %, PIT stale<");
        assertThat(badge(PitOutcome.missing("reference", false))).contains("PIT not run<");
        assertThat(badge(SmallReport.ofReference(new PitResults(List.of())))).contains("PIT no mutants<");
    }

    @Test
    void anInterruptedRunLeavesNoNumber() throws Exception {
        InstructorFolder folder = new InstructorFolder(out, new Backups());
        folder.write(List.of(report));

        folder.begin(List.of(report.lab()));
        folder.writePreliminary(List.of(report));

        assertThat(shown()).isEqualTo("incomplete");
    }

    private String badge(PitOutcome reference) {
        return Badge.of(report.with(new PitFindings(reference, List.of())));
    }

    private String shown() throws Exception {
        assertThat(out.resolve("swim/badge.svg")).hasSameTextualContentAs(out.resolve("badge.svg"));
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(out.resolve("badge.svg").toFile())
                .getElementsByTagName("text")
                .item(1)
                .getTextContent();
    }
}
