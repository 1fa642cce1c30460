package gossipkit.grading.debug;

import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.remote.host.CallName;
import java.lang.reflect.InvocationHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Numbers the calls to the learner's code in one run, and finds the failing call, so a debugger can stop there. */
final class CallLog {

    private final List<Call> calls = new ArrayList<>();
    private final Consumer<Call> beforeCall;
    private Call unfinished;

    /** A call of a method or constructor, numbered from 1 over all objects. A {@code query} only reads state. */
    record Call(int number, String object, String name, boolean query) {}

    @FunctionalInterface
    private interface Invocation<T> {
        T invoke() throws Throwable;
    }

    CallLog(Consumer<Call> beforeCall) {
        this.beforeCall = beforeCall;
    }

    /** Wraps one part of a subject so that its calls are logged. */
    Instances observe(Instances instances, Part part) {
        return arguments -> {
            String object = CallName.nameOf(arguments);
            InvocationHandler instance = log(object, part.constructorCall(), false, () -> instances.make(arguments));
            return (proxy, method, values) -> log(
                    object,
                    CallName.of(method, values),
                    part.queries().contains(method.getName()),
                    () -> instance.invoke(proxy, method, values));
        };
    }

    private <T> T log(String object, String name, boolean query, Invocation<T> invocation) throws Throwable {
        Call call = new Call(calls.size() + 1, object, name, query);
        calls.add(call);
        beforeCall.accept(call);
        unfinished = call;
        T result = invocation.invoke();
        unfinished = null;
        return result;
    }

    /**
     * The last call if it did not return. Otherwise the last call that was no query, preferably to {@code member}: a
     * run ends at the first broken rule, and queries only reveal what an earlier call did.
     *
     * @param member the object that the failure is about, if it names one
     */
    Optional<Call> failing(Optional<String> member) {
        return Optional.ofNullable(unfinished)
                .or(() -> last(call -> !call.query() && member.equals(Optional.of(call.object()))))
                .or(() -> last(call -> !call.query()));
    }

    /** The call with the given number in the sequence diagram, which skips constructors and most queries. */
    Optional<Call> inDiagram(List<RecordedCall> shown, int diagramNumber) {
        return shown.stream()
                .filter(call -> call.number() == diagramNumber)
                .findFirst()
                .map(call -> calls.get(call.ordinal() - 1));
    }

    /** Forgets the calls after call {@code number}. {@code returned} says whether that call returned normally. */
    void endWith(int number, boolean returned) {
        calls.subList(number, calls.size()).clear();
        unfinished = returned ? null : calls.get(number - 1);
    }

    private Optional<Call> last(Predicate<Call> test) {
        return calls.stream().filter(test).reduce((earlier, later) -> later);
    }
}
