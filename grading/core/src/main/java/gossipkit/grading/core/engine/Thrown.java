package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Todo;
import gossipkit.grading.remote.client.SubjectThrew;
import gossipkit.grading.remote.host.RecursionSummary;
import gossipkit.grading.remote.host.StarterTodo;
import gossipkit.grading.remote.host.ThrownCopy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a subject threw, in one line. An exception class of the subject's own may do anything when it is asked for its
 * message, so it is asked once, here, where the kill switch guards.
 *
 * @param type the class's simple name
 * @param message its message, if it has one
 * @param place the newest line of the subject on the stack, if there is one
 */
public record Thrown(String type, Optional<String> message, Optional<Place> place) {

    private static final int CHARS_MAX = 300;
    private static final int CAUSES_MAX = 20;
    private static final List<String> SUBJECT_PACKAGES = List.of("gossipkit.exercise.", "gossipkit.solution.");

    static Thrown of(Throwable arrived) {
        Throwable thrown = asThrown(arrived);
        String name = typeOf(thrown);
        // Where the stack or the heap ends is chance: reports would differ from run to run.
        boolean byChance = thrown instanceof VirtualMachineError;
        return new Thrown(
                Harmless.line(ClassFiles.simpleName(name).replace('$', '.'), CHARS_MAX),
                RecursionSummary.in(thrown, Thrown::isOfSubject)
                        .or(() -> orElse(() -> Optional.ofNullable(thrown.getMessage()), Optional.of("?")))
                        .filter(text -> !byChance || thrown instanceof StackOverflowError)
                        .map(text -> Harmless.line(text, CHARS_MAX)),
                byChance ? Optional.empty() : subjectFrames(thrown).findFirst().map(Thrown::place));
    }

    /** Whether the subject's own code was running when it was thrown. */
    static boolean comesFromSubject(Throwable thrown) {
        return thrown instanceof SubjectThrew
                || ThrownCopy.originalType(thrown).isPresent()
                || subjectFrames(asThrown(thrown)).findAny().isPresent();
    }

    /** The full name of its class, where it was thrown. */
    public static String typeOf(Throwable arrived) {
        Throwable thrown = asThrown(arrived);
        return thrown instanceof SubjectThrew elsewhere
                ? elsewhere.type()
                : ThrownCopy.originalType(thrown).orElse(thrown.getClass().getName());
    }

    /** The exception itself, followed by its causes. */
    static Stream<Throwable> chainOf(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Thrown::causeOf).limit(CAUSES_MAX);
    }

    private static Throwable causeOf(Throwable thrown) {
        return orElse(thrown::getCause, null);
    }

    /** A {@link Binding} makes proxies, and a proxy wraps checked exceptions that its method does not declare. */
    private static Throwable asThrown(Throwable arrived) {
        return arrived.getClass() == UndeclaredThrowableException.class && causeOf(arrived) != null
                ? causeOf(arrived)
                : arrived;
    }

    private static Stream<StackTraceElement> subjectFrames(Throwable thrown) {
        StackTraceElement[] frames = orElse(() -> thrown.getStackTrace().clone(), new StackTraceElement[0]);
        return Arrays.stream(frames).filter(Objects::nonNull).filter(Thrown::isOfSubject);
    }

    static boolean isOfSubject(StackTraceElement frame) {
        return isOfSubject(frame.getClassName());
    }

    private static boolean isOfSubject(String type) {
        return SUBJECT_PACKAGES.stream().anyMatch(type::startsWith);
    }

    static Place place(StackTraceElement frame) {
        return new Place(Harmless.line(String.valueOf(frame.getFileName()), CHARS_MAX), frame.getLineNumber());
    }

    private static <T> T orElse(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (Throwable hostile) {
            // A checked exception can come out of any method, too.
            return otherwise;
        }
    }

    /** {@code UnsupportedOperationException: TODO 3 (GossipProtocol.java:87)}. */
    String text() {
        return type
                + message.map(text -> ": " + text).orElse("")
                + place.map(line -> " (" + line + ")").orElse("");
    }

    /** As the failure of a check. */
    Failure failure(String call) {
        boolean open = StarterTodo.isType(type);
        return Failure.thrown(call + " threw " + text(), open ? Todo.in(text()) : Optional.empty(), place)
                .causedBy(type);
    }
}
