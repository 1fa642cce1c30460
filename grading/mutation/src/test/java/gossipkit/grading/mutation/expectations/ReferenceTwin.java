package gossipkit.grading.mutation.expectations;

import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.grading.remote.host.Steps;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Gives each object of a mutant a twin of the reference, with the same calls, clock and random numbers. */
final class ReferenceTwin {

    private static final Set<String> COMMANDS_WITHOUT_ARGUMENTS = Set.of("tick", "leave", "increment", "decrement");

    private final List<Call> calls;
    private final Set<Integer> runEnds = new TreeSet<>();

    /** Each record that the mutant answered and the reference did not, with the time when its object was made. */
    private final Map<Object, Integer> ownAnswers = new HashMap<>();

    /** @param name the first argument of its constructor */
    private record Twin(String name, InvocationHandler object) {}

    /**
     * @param answer what the reference returned or threw
     * @param same whether the mutant answered the same
     */
    private record Call(Twin twin, String method, boolean query, Object answer, boolean same) {}

    ReferenceTwin() {
        this(new ArrayList<>());
    }

    private ReferenceTwin(List<Call> calls) {
        this.calls = calls;
    }

    /** The mutant, for the check to call. */
    LoadedSubject beside(LoadedSubject mutant, LoadedSubject reference) {
        return mutant.wrapped((own, part) -> arguments -> pair(own, reference.instancesOf(part), arguments));
    }

    /** Where the failing run may have ended. A check may follow it with control runs on new objects. */
    Stream<ReferenceTwin> atEndsOfRuns() {
        Stream<ReferenceTwin> earlier = runEnds.stream()
                .filter(this::endsRunWithDifference)
                .map(end -> new ReferenceTwin(calls.subList(0, end)));
        return Stream.concat(Stream.of(this), earlier);
    }

    private boolean endsRunWithDifference(int end) {
        return calls.stream()
                .limit(end)
                .anyMatch(call ->
                        !call.same() && call.twin() == calls.get(end - 1).twin());
    }

    private InvocationHandler pair(Instances mutants, Instances references, Object[] arguments) throws Throwable {
        int made = calls.size();
        runEnds.add(made);
        Object[] shared = Stream.of(arguments).map(ReferenceTwin::repeatable).toArray();
        Twin twin = new Twin(String.valueOf(shared[0]), references.make(shared));
        InvocationHandler mutant = mutants.make(shared);
        return (proxy, method, values) -> {
            if (HeldObjectCounter.isAskedBy(method)) {
                return mutant.invoke(proxy, method, values);
            }
            Object answer;
            try {
                answer = twin.object().invoke(proxy, method, values);
            } catch (RuntimeException refusal) {
                answer = refusal;
            }
            Steps.begin();
            Object found = mutant.invoke(proxy, method, values);
            boolean query = method.getParameterCount() == 0 && !COMMANDS_WITHOUT_ARGUMENTS.contains(method.getName());
            boolean same = String.valueOf(answer).equals(String.valueOf(found));
            Stream.ofNullable(values).flatMap(Stream::of).forEach(this::continueRunOf);
            if (!same && found instanceof Record) {
                ownAnswers.put(found, made);
            }
            calls.add(new Call(twin, method.getName(), query, answer, same));
            return found;
        };
    }

    /** An object that is handed another's answer, such as a state to merge, belongs to the other's run. */
    private void continueRunOf(Object argument) {
        Integer origin = ownAnswers.get(argument);
        if (origin != null) {
            runEnds.removeIf(end -> end > origin);
        }
    }

    /** An object's random stream grows from the first number that it draws. */
    private static Object repeatable(Object argument) {
        if (argument instanceof RandomGenerator random) {
            long seed = random.nextLong();
            return (RandomGenerator) () -> seed;
        }
        return argument;
    }

    /** The reference's object that got the last call. */
    <T> T last(Class<T> type) {
        return as(type, calls.get(calls.size() - 1).twin());
    }

    /** The reference's object of that name that was called last; the last object, if none has that name yet. */
    <T> T named(String name, Class<T> type) {
        return calls.stream()
                .map(Call::twin)
                .filter(twin -> twin.name().equals(name))
                .reduce((earlier, later) -> later)
                .map(twin -> as(type, twin))
                .orElseGet(() -> last(type));
    }

    private static <T> T as(Class<T> type, Twin twin) {
        Steps.begin();
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, twin.object()));
    }

    /** The reference's last answer from a method whose name matches. */
    Object answerOf(String methods) {
        return lastOf(calls.stream().filter(call -> call.method().matches(methods)))
                .answer();
    }

    /** The reference's actions in the last call that is no query. */
    <T> Stream<T> lastActions(Class<T> type) {
        return actions(Stream.of(lastOf(calls.stream().filter(call -> !call.query()))), type);
    }

    /** The reference's actions for the last input, and in the timers since. */
    <T> Stream<T> actions(Class<T> type) {
        return actions(calls.stream().skip(lastInput()), type);
    }

    private static <T> Stream<T> actions(Stream<Call> some, Class<T> type) {
        return some.flatMap(call -> call.answer() instanceof Collection<?> all ? all.stream() : Stream.empty())
                .filter(type::isInstance)
                .map(type::cast);
    }

    /**
     * Whether a twin had answered differently before the last call that is no query. The run then goes on from the
     * mutant's choice or mistake, such as another peer, timer or state, which the twin knows nothing of.
     */
    boolean hadParted() {
        Call last = lastOf(calls.stream().filter(call -> !call.query()));
        return calls.stream().takeWhile(call -> call != last).anyMatch(call -> !call.same());
    }

    private int lastInput() {
        int index = calls.size() - 1;
        while (index > 0
                && (calls.get(index).query() || calls.get(index).method().equals("handleTimer"))) {
            index--;
        }
        return index;
    }

    private static <T> T lastOf(Stream<T> all) {
        return all.reduce((earlier, later) -> later).orElseThrow();
    }
}
