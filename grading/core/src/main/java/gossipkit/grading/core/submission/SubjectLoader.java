package gossipkit.grading.core.submission;

/** Compiles and loads sources where they are to run. */
@FunctionalInterface
public interface SubjectLoader {

    /** @throws Ungradable if they cannot be graded */
    LoadedSubject load(SubjectSources sources) throws Ungradable;
}
