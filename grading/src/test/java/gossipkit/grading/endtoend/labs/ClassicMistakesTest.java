package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody passes with one of the classic mistakes. {@link ClassicFormsTest} grades their other forms. */
class ClassicMistakesTest {

    private final CheckCatalogue checks = CheckCatalogue.of(Swim.LAB);

    @Test
    @Tag("ci")
    void nobodyPassesWithOneAndTheFirstLineSaysWhy() {
        Subjects subjects = new Subjects(KitFolder.find());
        Equipment equipment = new Equipment(
                subjects, subjects, IsolatedSubjects::start, lab -> checks, SuiteSettings.outcomesOnly(), List::of);
        StringWriter out = new StringWriter();

        int status = Kit.commandLine(equipment)
                .setOut(new PrintWriter(out, true))
                .execute("grade", "mutant:timeout-ignores-the-ack");

        assertThat(status).isOne();
        assertThat(out.toString().lines().findFirst().orElseThrow())
                .matches("not passed: \\d\\d\\.\\d of 100\\. Task \\d+ prevents a pass: [^()]+"
                        + " \\(classic mistake F\\)");
    }
}
