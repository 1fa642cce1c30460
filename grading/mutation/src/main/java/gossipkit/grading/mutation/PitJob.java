package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.SortedMap;

/**
 * A job for a {@link MutantWorker}: run the checks on PIT's mutants from number {@code first} up to but excluding
 * {@code end}. {@code name} identifies the mutated reference or variant in error messages.
 * {@code tried} has the results of all its mutants, if the job is to decide them under the course's marking.
 */
record PitJob(String name, String lab, SortedMap<String, String> files, int first, int end, List<PitMutation> tried) {

    int size() {
        return end - first;
    }

    PitJob skip(int mutants) {
        return new PitJob(name, lab, files, first + mutants, end, tried);
    }

    PitRun.Stretch run(Progress progress) throws Ungradable {
        Lab mutated = Labs.whole(lab);
        PitRun run = new PitRun(new Subjects(), new SubjectSources("it", mutated, files));
        return tried.isEmpty()
                ? run.run(CheckCatalogue.of(mutated), first, end, progress)
                : run.decide(PitMarking.of(mutated).orElseThrow(), tried, first, end, progress);
    }

    static GraderFault failure(String name, String lab, String cause) {
        return new GraderFault("PIT failed on the " + name + " of " + lab + ": " + cause);
    }
}
