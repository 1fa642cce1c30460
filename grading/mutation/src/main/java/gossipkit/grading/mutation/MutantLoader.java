package gossipkit.grading.mutation;

import gossipkit.grading.core.compiler.IncrementalCompiler;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;

/** Loads a lab's mutants without recompiling unchanged files. Their grades cannot name suspicious lines. */
final class MutantLoader implements SubjectLoader {

    private final Subjects subjects;
    private final Optional<IncrementalCompiler> compiler;

    MutantLoader(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.compiler = Ungradable.orFault(
                () -> IncrementalCompiler.of(subjects.reference(lab).sources()));
    }

    @Override
    public LoadedSubject load(SubjectSources mutant) throws Ungradable {
        Optional<CompiledSubject> compiled = compiler.flatMap(incremental -> incremental.compile(mutant));
        if (compiled.isEmpty()) {
            return subjects.load(mutant);
        }
        CompiledSubject gated = LabKind.of(mutant.lab()).gated(compiled.get());
        return subjects.load(mutant.hasBonus() ? gated.with(Bonus.of(gated)) : gated);
    }
}
