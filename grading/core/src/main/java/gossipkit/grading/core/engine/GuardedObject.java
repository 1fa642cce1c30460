package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.HangCounter;
import gossipkit.grading.remote.client.SubjectThrew;
import gossipkit.grading.remote.host.AsItIs;
import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.ObjectMethods;
import gossipkit.grading.remote.host.StarterTodo;
import gossipkit.grading.remote.host.Steps;
import gossipkit.tests.RunState;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.function.Supplier;

/** An object of the subject whose calls are stopped when they take too many steps, also where it runs in this process. */
public final class GuardedObject implements InvocationHandler {

    private static long calls;
    private static long earlyStops;
    private static volatile boolean inCall;
    private static KnownStop knownStop = KnownStop.NONE;

    private final InvocationHandler object;
    private final String name;
    private final Budget budget;
    private final RunRecorder recorder;

    /**
     * @param object what the calls go to
     * @param name what it is called
     * @param budget what it may use up
     * @param recorder is told of each call; null if nobody wants to know
     */
    GuardedObject(InvocationHandler object, String name, Budget budget, RunRecorder recorder) {
        this.object = object;
        this.name = name;
        this.budget = budget;
        this.recorder = recorder;
    }

    /** A call of the subject. */
    @FunctionalInterface
    public interface Call<T> {
        T make() throws Throwable;
    }

    /** A call that was stopped when its run was first played. Its number is that of {@link #calls}. */
    private record KnownStop(long number, String message) {

        static final KnownStop NONE = new KnownStop(0, "");
    }

    /** That call of the subject has thrown this. */
    private static void threw(Throwable thrown, Supplier<String> call) {
        RunState.current().threw(thrown, call);
        if (isError(thrown) || thrown instanceof HostGone || thrown instanceof GraderFault || StarterTodo.is(thrown)) {
            RunState.current().stop(thrown);
        }
    }

    private static boolean isError(Throwable thrown) {
        return thrown instanceof Error && !(thrown instanceof AssertionError) || thrown instanceof SubjectThrew;
    }

    /** A test has made so many calls directly. */
    public static void addCalls(long count) {
        calls += count;
    }

    /** How many calls all objects have got so far, their constructors included. */
    public static long calls() {
        return calls;
    }

    /** Whether the subject is running now, and not the check that calls it. */
    static boolean isInCall() {
        return inCall;
    }

    /** An abandoned thread never ends its own call, whose limit on steps would then apply to later code. */
    static void endAbandonedCall() {
        inCall = false;
        Steps.end();
    }

    /** How many calls were stopped so far before they had used up their own steps. */
    static long earlyStops() {
        return earlyStops;
    }

    /**
     * Repeats a run that has ended in an endless call. That call is cut short, and reported in its first words, since
     * all its steps would show nothing new. The calls before it keep their full limits, so the run stays the same.
     */
    static <T> T repeatEndless(Failure first, Supplier<T> run) {
        knownStop = new KnownStop(calls + first.calls(), first.found());
        try {
            return run.get();
        } finally {
            knownStop = KnownStop.NONE;
        }
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) {
        if (ObjectMethods.have(method)) {
            return ObjectMethods.answer(proxy, name, method, arguments);
        }
        if (recorder == null) {
            return call(proxy, method, arguments);
        }
        recorder.calling(object);
        try {
            Object result = call(proxy, method, arguments);
            recorder.called(object, name, method, arguments, result);
            return result;
        } catch (Throwable thrown) {
            recorder.called(object, name, method, arguments, thrown);
            throw thrown;
        }
    }

    private Object call(Object proxy, Method method, Object[] arguments) {
        Supplier<String> call = () -> CallName.of(method, arguments) + " of " + name;
        Object result = guarded(() -> invokeUnlessItHangs(proxy, method, arguments), call, budget);
        if (result == null && method.getReturnType() != void.class) {
            RunState.current().returnedNull(call.get());
        }
        return result;
    }

    private Object invokeUnlessItHangs(Object proxy, Method method, Object[] arguments) throws Throwable {
        budget.chargeTo(method);
        HangCounter hangs = budget.hangs();
        if (budget.cutsShort() && hangs.alwaysHangsIn(method)) {
            throw EndlessCall.stopped("was cut short, since each earlier call of this method has hung");
        }
        try {
            Object result = object.invoke(proxy, method, arguments);
            hangs.returnedFrom(method);
            return result;
        } catch (HostGone | OutOfMemoryError lost) {
            hangs.hungIn(method);
            throw lost;
        }
    }

    /**
     * What a call returns or throws, unless it took too many steps: then it helps it nothing to have caught what
     * stopped it.
     *
     * @param name what it is, for whoever reads that it threw, or never ended
     * @throws EndlessCall if it took too many, or there is nothing left of the budget
     */
    static <T> T guarded(Call<T> call, Supplier<String> name, Budget budget) {
        T result = null;
        Throwable thrown = null;
        // All threads share the count of steps, so an abandoned run would spoil that of later checks.
        WorkerThread.requireNotAbandoned();
        calls++;
        boolean isKnown = calls == knownStop.number() && knownStop.message().startsWith(name.get());
        if (isKnown) {
            budget.cutShort(true);
        }
        Steps.cutShort(budget.cutsShort());
        Steps.begin();
        inCall = true;
        try {
            result = call.make();
        } catch (Throwable e) {
            thrown = e;
        }
        WorkerThread.requireNotAbandoned();
        inCall = false;
        budget.spendSteps(Steps.end());
        budget.chargeTo(null);
        if (isKnown) {
            budget.cutShort(false);
        }
        if (thrown instanceof ForbiddenCall forbidden) {
            throw RunState.current().stop(forbidden);
        }
        EndlessCall endless = Steps.spent() != null ? Steps.spent() : EndlessCall.in(thrown);
        if (endless != null) {
            earlyStops += endless.tookAllSteps() ? 0 : 1;
            EndlessCall named = isKnown ? new EndlessCall(knownStop.message()) : endless.of(name.get());
            throw limit(named, !budget.isSpent(), budget);
        }
        try {
            budget.require();
        } catch (EndlessCall spent) {
            throw limit(spent, false, budget);
        }
        if (isError(thrown)) {
            budget.noteInterruption();
        }
        if (thrown instanceof OutOfMemoryError
                || thrown instanceof HostGone gone && gone.reason() != HostGone.Reason.GIVEN_UP) {
            limit((Error) thrown, budget.hangs().canExcuse(), budget);
        }
        if (thrown != null) {
            threw(thrown, name);
            throw AsItIs.thrown(thrown);
        }
        return result;
    }

    /** @param ofCall whether the task can go on after it, so that a history may blame the task of that call */
    private static Error limit(Error stop, boolean ofCall, Budget budget) {
        budget.noteLimit();
        if (ofCall) {
            RunState.current().stoppedCall(stop);
        }
        return RunState.current().stop(stop);
    }
}
