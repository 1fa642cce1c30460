package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.instructor.batch.BatchProgress;

/** Shows how many of PIT's mutants are done, and the time left, in the format of a batch's progress line. */
record PitProgress(ProgressLine line) implements Progress {

    @Override
    public void ended(int done, int total) {
        line.show("mutant " + new BatchProgress(done, total, 0, 0).text(line.elapsed()));
    }
}
