package gossipkit.grading.core.submission;

/**
 * What a loaded subject was made from, so that a changed copy can be loaded beside it.
 *
 * @param loader loads classes as isolated as the subject is, with a budget of their own
 */
public record Origin(SubjectSources sources, CompiledSubject compiled, Loader loader) {

    /** Makes compiled classes ready to run. */
    @FunctionalInterface
    public interface Loader {

        /** @throws Ungradable if there is no usable class of the lab among them */
        LoadedSubject load(CompiledSubject compiled) throws Ungradable;
    }
}
