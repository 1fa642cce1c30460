package gossipkit.grading.core.submission;

/**
 * The sources and class files of a loaded subject, so that an instrumented copy can be loaded beside it.
 *
 * @param loader loads classes with the same isolation as the subject, and a separate budget of steps
 */
public record SubjectOrigin(SubjectSources sources, CompiledSubject compiled, Loader loader) {

    @FunctionalInterface
    public interface Loader {

        /** @throws Ungradable if {@code compiled} has no usable class of the lab */
        LoadedSubject load(CompiledSubject compiled) throws Ungradable;
    }
}
