package gossipkit.grading.core.analysis;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.RecordedMember;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.SharedRuns;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Records a {@link Tape} of each try (one execution of a check) while the checks run on a correct class. It marks a
 * tape as unreplayable if the check could notice more than the recorded answers.
 */
final class TapeRecorder implements Suite.Interceptor {

    private static final Set<String> READ_ONLY_METHODS = Set.of(
            "size",
            "isEmpty",
            "get",
            "getOrDefault",
            "indexOf",
            "contains",
            "containsAll",
            "containsKey",
            "iterator",
            "listIterator",
            "hasNext",
            "next",
            "stream",
            "forEach",
            "toArray",
            "keySet",
            "values",
            "entrySet",
            "equals",
            "hashCode",
            "toString");

    private static final Set<Class<?>> COLLECTION_VIEWS =
            Set.of(Iterator.class, ListIterator.class, Set.class, Collection.class);

    private final Tapes tapes;
    private final Map<Object, Set<Tape>> bySharedRun = new HashMap<>();
    private Tape current = unusedTape();

    TapeRecorder(Tapes tapes) {
        this.tapes = tapes;
    }

    /** A tape that is never replayed, for the calls that are made between two tries. */
    private static Tape unusedTape() {
        Tape tape = new Tape();
        tape.markUnreplayable();
        return tape;
    }

    @Override
    public TryExecutionResult execute(CheckInfo check, List<Object> sample, TryExecutor real) {
        current = new Tape();
        try {
            TryExecutionResult result = real.execute(sample);
            // No try of a course's check may be skipped: it might collect results in a static field.
            if (result.isSatisfied() && !ActiveCourse.has(check.type())) {
                tapes.put(check, sample, current);
            }
            return result;
        } finally {
            current = unusedTape();
        }
    }

    @Override
    public LoadedSubject wrap(LoadedSubject subject) {
        return subject.wrapped((instances, part) -> arguments -> makeRecordedMember(instances, part, arguments));
    }

    @Override
    public SharedRuns newSharedRuns() {
        return new SharedRuns(this::noteSharedRun);
    }

    private void noteSharedRun(Object run) {
        Set<Tape> tapesOfRun = bySharedRun.computeIfAbsent(run, first -> new LinkedHashSet<>());
        current.shareWith(tapesOfRun);
        tapesOfRun.add(current);
    }

    private InvocationHandler makeRecordedMember(Instances instances, Part part, Object[] given) throws Throwable {
        Tape tape = current;
        Object[] arguments = Stream.of(given).map(RecordedMember::repeatable).toArray();
        InstantSource clock = RecordedMember.clockAmong(arguments);
        int member = tape.addMember(part, arguments, clock.instant());
        CallOutcome made = CallOutcome.of(() -> instances.make(arguments));
        if (made.thrown() != null || hasArray(arguments)) {
            tape.markUnreplayable();
        }
        InvocationHandler object = (InvocationHandler) made.returnOrThrow();
        return (proxy, method, values) -> {
            CallOutcome answer = CallOutcome.of(() -> object.invoke(proxy, method, values));
            if (tape != current || values != null && hasArray(values)) {
                tape.markUnreplayable();
                current.markUnreplayable();
            }
            tape.addCall(member, method, values, clock.instant(), answer);
            return watched(answer.returnOrThrow(), tape);
        };
    }

    /** Array arguments cannot be replayed: a mutant could change the recorded array before the next mutant gets it. */
    private static boolean hasArray(Object... values) {
        for (Object value : values) {
            if (value != null && value.getClass().isArray()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Wraps a returned collection, and marks the tape as unreplayable if the check changes it or reads it after a later
     * call. Such a check can tell a copy from the subject's internal collection, and a replay cannot.
     */
    private static Object watched(Object result, Tape tape) {
        if (result instanceof Optional<?> optional) {
            return optional.map(held -> watched(held, tape));
        } else if (!isContainer(result)) {
            return result;
        }
        Class<?> type = result instanceof List ? List.class : result instanceof Set ? Set.class : Map.class;
        if (!type.isInstance(result) || elementsOf(result).stream().limit(1).anyMatch(TapeRecorder::isContainer)) {
            tape.markUnreplayable();
            return result;
        }
        return watchingProxy(result, type, tape, tape.size());
    }

    private static Object watchingProxy(Object result, Class<?> type, Tape tape, int callsSoFar) {
        return Proxy.newProxyInstance(Tape.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
            if (tape.size() != callsSoFar || !READ_ONLY_METHODS.contains(method.getName())) {
                tape.markUnreplayable();
            }
            Object read = ReflectionSupport.invokeMethod(method, result, values);
            return COLLECTION_VIEWS.contains(method.getReturnType())
                    ? watchingProxy(read, method.getReturnType(), tape, callsSoFar)
                    : read;
        });
    }

    private static boolean isContainer(Object value) {
        return value instanceof Collection || value instanceof Map || hasArray(value);
    }

    private static Collection<?> elementsOf(Object result) {
        return result instanceof Map<?, ?> map ? map.values() : (Collection<?>) result;
    }
}
