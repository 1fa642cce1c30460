package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.HangCounter;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.remote.host.Observations;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A submission for an imported lab, ready for its tests to call, with the cached results of their runs. */
public final class LinkedSubject implements Instances {
    private final LinkedClasses classes;
    private final CompiledSubject compiled;
    private final Optional<Sandbox> sandbox;
    private final Map<CheckRequest, CheckAnswer> answers = new HashMap<>();
    private final Map<String, Ending> lastEndings = new HashMap<>();
    private final Map<String, CallLimits> limits = new HashMap<>();
    private HangCounter hangs = new HangCounter();
    private boolean isMutant;
    private boolean includesDropped;
    private long seedOfAnswers;
    private Observations observations = Observations.NONE;

    /** Where the checks of one imported lab run: a sandboxed process, or this one for {@link LocalChecks}. */
    public interface Sandbox extends AutoCloseable {
        /** The folder with the tests' resources, as the process sees it. */
        Path resources(boolean hidden);

        /** Runs checks of one class in one JUnit execution, with the hidden or the visible tests. */
        void run(LinkedSubject subject, boolean hidden, List<CheckRequest> requests, Consumer<CheckProgress> listener);

        /** Called when another task begins, which has its own limits. */
        default void beginTask() {}

        @Override
        void close();
    }

    /** Links a submission (adds the library classes that it needs), to run in the sandbox or else in this process. */
    public LinkedSubject(CompiledSubject compiled, Optional<Sandbox> sandbox) {
        this.classes = SubmissionLinker.link(
                compiled.lab(), compiled.classes(), compiled.checks().of(true).files());
        this.compiled = compiled;
        this.sandbox = sandbox;
        this.isMutant = compiled.name().startsWith(KnownMutant.PREFIX);
    }

    public LinkedClasses classes() {
        return classes;
    }

    /** The class files of the tests that a hidden or a visible check runs with. */
    public Map<String, byte[]> tests(boolean hidden) {
        return compiled.checks().of(hidden).files();
    }

    /** The answer of a check whose method was cut because it does not compile; empty if it can run. */
    public Optional<CheckAnswer> notCompiled(CheckInfo check) {
        return compiled.checks().whyMissing(check).map(reason -> CheckAnswer.of(CheckAnswer.Kind.NOT_COMPILED, reason));
    }

    /** The cache for the answers of checks that have run together. It holds those of one seed. */
    public Map<CheckRequest, CheckAnswer> answers(long seed) {
        if (seed != seedOfAnswers) {
            answers.clear();
            seedOfAnswers = seed;
        }
        return answers;
    }

    /** How the last run of each check ended, by the check's id. */
    Map<String, Ending> lastEndings() {
        return lastEndings;
    }

    @Override
    public void skipStoppedTestsOf(Instances original) {
        if (original instanceof LinkedSubject first) {
            answers(first.seedOfAnswers).putAll(first.answers);
            answers.values().removeIf(answer -> !answer.ending().kind().isCutOff());
        }
    }

    /** A mutant gets no points, so all its tasks count as one. */
    @Override
    public void beginTask() {
        if (!isMutant) {
            hangs = new HangCounter();
            sandbox.ifPresent(Sandbox::beginTask);
        }
    }

    @Override
    public void includeDroppedTests() {
        includesDropped = true;
        answers.values().removeIf(answer -> !answer.ending().kind().isCutOff());
    }

    boolean runs(CheckInfo check) {
        return includesDropped || !check.lab().terms().dropsCheck(check.id());
    }

    HangCounter hangs() {
        return hangs;
    }

    @Override
    public void limitAsMutant() {
        isMutant = true;
    }

    CallLimits limitsOf(CheckInfo check) {
        return limits.computeIfAbsent(
                check.id(),
                _ -> isMutant
                        ? CheckLimits.ofMutant(check, CallLimits.times(classes.limitFactor()))
                        : CheckLimits.of(check, sandbox.isPresent()));
    }

    /** Empty if the checks run in this process. */
    public Optional<Sandbox> sandbox() {
        return sandbox;
    }

    public void reachedForbidden(String message) {
        observations = observations.withForbiddenCall(message);
    }

    @Override
    public Observations observations() {
        return observations;
    }

    @Override
    public InvocationHandler make(Object... arguments) {
        throw new GraderFault("only its tests can call the classes of an imported lab");
    }

    @Override
    public void close() {
        sandbox.ifPresent(Sandbox::close);
    }

    /** Ignores the wrapper, because the tests call the submission directly. */
    @Override
    public Instances wrapped(UnaryOperator<Instances> wrapper) {
        return this;
    }
}
