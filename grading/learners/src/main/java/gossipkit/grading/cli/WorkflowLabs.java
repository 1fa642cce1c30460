package gossipkit.grading.cli;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.push.Push;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Chooses the labs that a workflow grades. A lab whose last accepted day has passed is graded only if the push changes
 * it, or else its old score would fail each later job.
 */
record WorkflowLabs(KitFolder kit, Push push, Consumer<String> notices) {

    List<Lab> among(List<Lab> begun, Instant now) {
        List<Lab> skipped = unchanged(
                begun.stream().filter(lab -> lab.terms().isFinishedAt(now)).toList());
        skipped.forEach(
                lab -> notices.accept("the lab " + lab + " is not graded: its last accepted day has passed, and "
                        + (push.isManualRun() ? "no push started this run" : "this push does not change its code")));
        return begun.stream().filter(lab -> !skipped.contains(lab)).toList();
    }

    private List<Lab> unchanged(List<Lab> finished) {
        if (finished.isEmpty() || push.isManualRun()) {
            return finished;
        } else if (push.isFirst()) {
            return List.of();
        }
        try (TemporaryFolder earlier = TemporaryFolder.create("push")) {
            return push.checkOutEarlierFiles(kit.root(), earlier.path())
                    ? sameIn(new KitFolder(earlier.path()), finished)
                    : noneBecause("git does not find the commit before this push");
        } catch (IOException | UsageError e) {
            return noneBecause("the files before this push cannot be read (" + e.getMessage() + ")");
        }
    }

    private List<Lab> sameIn(KitFolder earlier, List<Lab> labs) throws IOException {
        List<Lab> same = new ArrayList<>();
        for (Lab lab : labs) {
            if (new StarterChanges(earlier).checksumOfWork(lab).equals(new StarterChanges(kit).checksumOfWork(lab))) {
                same.add(lab);
            }
        }
        return same;
    }

    /** A learner with an extension needs the report, so a lab that may have changed is graded. */
    private List<Lab> noneBecause(String reason) {
        notices.accept(reason + ", so finished labs count as changed");
        return List.of();
    }
}
