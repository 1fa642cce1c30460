package gossipkit.grading.cli;

import gossipkit.grading.cluster.output.AnimationPage;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.report.html.ReplayPage;
import gossipkit.tests.TracedRun;
import java.util.List;

/** Builds the page of {@code kit replay --html}: an animation if several members run, or else a list of events. */
final class ReplayHtml {

    private ReplayHtml() {}

    /** {@code subject} is as the user typed it. {@code oldToken}: a token of an earlier release named the run. */
    static String of(String subject, CheckResult result, boolean seedIsHidden, int hintSteps, boolean oldToken) {
        CheckReport full = CheckReport.of(result);
        ReplayPage page = ReplayPage.of(subject, result, seedIsHidden ? full.withoutSeed() : full, hintSteps, oldToken);
        Lab lab = result.check().lab();
        if (lab.simulation().isEmpty()
                || full.alone()
                || full.diagram().isEmpty()
                || !(result.run().orElseThrow() instanceof TracedRun run)) {
            return page.html();
        }
        List<String> notes = Recording.notes(run.trace()).stream()
                .map(note -> seedIsHidden ? Diagram.withoutSeed(note) : note)
                .map(Legible::durations)
                .toList();
        return AnimationPage.of(page, SimulatedLabs.of(lab), run.trace(), notes);
    }
}
