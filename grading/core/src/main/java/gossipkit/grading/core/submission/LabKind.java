package gossipkit.grading.core.submission;

import gossipkit.grading.core.lab.Lab;
import gossipkit.tests.purity.Violation;
import java.util.List;

/** How the subjects of a lab are compiled, gated and loaded. */
sealed interface LabKind permits BuiltInKind, ImportedKind {

    static LabKind of(Lab lab) {
        return lab.isImported() ? new ImportedKind(lab) : new BuiltInKind(lab);
    }

    /**
     * The class files of a subject, as javac makes them.
     *
     * @param messages gets the errors
     */
    CompiledSubject compile(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable;

    /** Only finds out whether the subject's own files compile. */
    default void compileAlone(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        compile(javac, sources, messages);
    }

    /** What is forbidden in a subject, and not behind a trap. */
    List<Violation> violations(CompiledSubject compiled);

    /** The subject with substitutes and traps in place of forbidden code. */
    CompiledSubject gated(CompiledSubject compiled) throws Ungradable;

    /** Loads a subject into this process, without running any of it. */
    Instances load(CompiledSubject compiled) throws Ungradable;
}
