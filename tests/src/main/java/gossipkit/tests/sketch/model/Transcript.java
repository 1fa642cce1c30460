package gossipkit.tests.sketch.model;

import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Run;
import gossipkit.tests.Subject;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Records the calls on the sketches of one run, for the report of a failure. The grader's general record would not do:
 * it cannot tell sketches with equal settings apart, and it prints every byte of a filter.
 */
public final class Transcript implements Run {

    private final SketchSettings settings;
    private final Hasher hasher;
    private final List<Supplier<Event>> calls = new ArrayList<>();

    private Transcript(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
    }

    public static Transcript begin(SketchSettings settings, Hasher hasher) {
        Transcript transcript = new Transcript(settings, hasher);
        Subject.began(transcript);
        return transcript;
    }

    public static Transcript begin(SketchSettings settings) {
        return begin(settings, Hasher.plain());
    }

    /** Creates a sketch of the subject, whose calls are recorded under the given name. */
    public Sketch sketch(String name) {
        Sketch sketch = Subject.make(Sketch.class, settings, hasher);
        return (Sketch) Proxy.newProxyInstance(
                Sketch.class.getClassLoader(),
                new Class<?>[] {Sketch.class},
                (proxy, method, arguments) ->
                        call(name, sketch, method, arguments == null ? new Object[0] : arguments));
    }

    private Object call(String name, Sketch sketch, Method method, Object[] arguments) {
        int number = calls.size() + 1;
        Supplier<String> call = () -> Stream.of(arguments)
                .map(argument -> Texts.value(argument, settings))
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
        Supplier<String> outcome = () -> " threw an exception";
        try {
            Object result = ReflectionSupport.invokeMethod(method, sketch, arguments);
            // The sketch may change a set that it has returned.
            Object kept = result instanceof Set<?> items ? new LinkedHashSet<>(items) : result;
            outcome = () -> method.getReturnType() == void.class ? "" : " -> " + Texts.value(kept, settings);
            return result;
        } finally {
            Supplier<String> ending = outcome;
            calls.add(() -> new Event.Called(number, name, call.get() + ending.get() + chosenHash(arguments), false));
        }
    }

    /** Shows a hash that the check has forced on the item: a reader cannot compute it, and a crash has no drawing. */
    private String chosenHash(Object[] arguments) {
        Hash hash =
                arguments.length == 1 && arguments[0] != null ? hasher.chosen().get(arguments[0]) : null;
        return hash == null ? "" : "; " + hash;
    }

    @Override
    public Story story() {
        List<Event> events = calls.stream().map(Supplier::get).toList();
        return new Story(Texts.settings(settings), "call", events, 0, events.size(), Story.Prelude.NONE);
    }

    /** The grader calls this method during a call of the subject, which is recorded only when it ends. */
    @Override
    public Supplier<Moment> bookmark() {
        int number = calls.size() + 1;
        return () -> new Moment(Math.min(number, calls.size()), Math.min(number, calls.size()));
    }
}
