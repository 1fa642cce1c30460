package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.SortedMap;

/**
 * A job for a {@link MutantWorker}: run the checks on PIT's mutants from number {@code first} up to but excluding
 * {@code end}. {@code name} identifies the mutated reference or variant in error messages.
 */
record PitJob(String name, String lab, SortedMap<String, String> files, int first, int end) {

    int size() {
        return end - first;
    }

    PitJob skip(int mutants) {
        return new PitJob(name, lab, files, first + mutants, end);
    }

    PitRun.Stretch run(Progress progress) throws Ungradable {
        Lab mutated = Labs.whole(lab);
        return new PitRun(new Subjects(), new SubjectSources("it", mutated, files))
                .run(CheckCatalogue.of(mutated), first, end, progress);
    }

    static GraderFault failure(String name, String lab, String cause) {
        return new GraderFault("PIT failed on the " + name + " of " + lab + ": " + cause);
    }
}
