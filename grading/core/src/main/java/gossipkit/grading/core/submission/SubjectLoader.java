package gossipkit.grading.core.submission;

import java.util.function.Consumer;

/** Compiles and loads sources where they are to run. */
@FunctionalInterface
public interface SubjectLoader {

    /** @throws Ungradable if they cannot be graded */
    LoadedSubject load(SubjectSources sources) throws Ungradable;

    /** The same for a caller that loads nothing else: the loader may free what it keeps for later subjects. */
    default LoadedSubject loadLast(SubjectSources sources) throws Ungradable {
        return load(sources);
    }

    /** As {@link #loadLast(SubjectSources)}. A loader may hand the base to {@code early} before it compiles the bonus. */
    default LoadedSubject loadLast(SubjectSources sources, Consumer<SubjectOrigin> early) throws Ungradable {
        return loadLast(sources);
    }
}
