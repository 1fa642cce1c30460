package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.TestPlace;
import gossipkit.grading.remote.testrunner.CheckProgress.SlowCall;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gets the result of one check of an imported lab by running its whole test class, since JUnit tests may share static
 * fields. The subject caches the other checks' results. If a test is cut off, the class runs again without it.
 */
public final class TestClassRun {
    private final CheckInfo check;
    private final LinkedSubject subject;
    private final LinkedSubject.Sandbox sandbox;
    private final long seed;
    private final Function<CheckInfo, CallLimits> limits;
    private final Map<CheckRequest, CheckAnswer> cachedAnswers;
    private CheckRequest running;
    private boolean hasBegun; // whether any test of the current execution has started
    private boolean traced;
    private boolean endsAtFailure;

    /** The limits apply to each test of the class. */
    public TestClassRun(
            CheckInfo check, LinkedSubject subject, LinkedSubject.Sandbox sandbox, long seed, CallLimits limits) {
        this(check, subject, sandbox, seed, any -> limits);
    }

    TestClassRun(
            CheckInfo check,
            LinkedSubject subject,
            LinkedSubject.Sandbox sandbox,
            long seed,
            Function<CheckInfo, CallLimits> limits) {
        this.check = check;
        this.subject = subject;
        this.sandbox = sandbox;
        this.seed = seed;
        this.limits = limits;
        this.cachedAnswers = subject.answers(seed);
    }

    /** Whether a check runs with the others of its class. */
    public static boolean isShared(CheckInfo check) {
        return !check.lab().project().outline().isolateTests() && !check.isOfJqwik();
    }

    /** The answer if it needs no run: it is cached, or the test does not compile. */
    public Optional<CheckAnswer> cached() {
        return subject.notCompiled(check)
                .or(() -> Optional.ofNullable(cachedAnswers.get(request(check, check.hidden(), 0))));
    }

    /** The answer that is graded. A failing property gets {@code shrinkTries} tries to find a smaller sample. */
    public CheckAnswer answer(int shrinkTries) {
        if (cached().isEmpty() && isShared(check)) {
            runClass();
        }
        CheckAnswer answer = cached().orElseGet(() -> alone(shrinkTries));
        if (answer.ending().kind() == Kind.ENDLESS) {
            // Cache it, or the replay for the report would count as a second endless call.
            cachedAnswers.put(request(check, check.hidden(), 0), answer);
        }
        return answer;
    }

    /** Runs the class only until one of its tests fails, and returns that test. The answers so far are cached. */
    public Optional<CheckInfo> runUntilFailure() {
        endsAtFailure = true;
        if (isShared(check)) {
            runClass();
        }
        return failedTest();
    }

    private Optional<CheckInfo> failedTest() {
        return CheckCatalogue.classOf(check).stream()
                .filter(one -> Optional.ofNullable(cachedAnswers.get(request(one, check.hidden(), 0)))
                        .filter(answer -> answer.ending().kind().isFailure())
                        .isPresent())
                .findFirst();
    }

    /** Runs the check again, and records its calls. These answers are cached separately from the graded ones. */
    public CheckAnswer traced(int shrinkTries) {
        TestClassRun again = new TestClassRun(check, subject, sandbox, seed, limits);
        again.traced = true;
        return isCutOff(cached().orElse(null)) ? again.alone(shrinkTries) : again.answer(shrinkTries);
    }

    /** Runs the check without the other tests of its class. */
    public CheckAnswer alone(int shrinkTries) {
        CheckRequest request = request(check, check.hidden(), shrinkTries);
        return execute(List.of(request)).getOrDefault(request, CheckAnswer.of(Kind.SKIPPED, ""));
    }

    /** Runs the class until this check has an answer. A failure after a cut-off test is not cached, but run again. */
    private void runClass() {
        List<CheckRequest> left = CheckCatalogue.classOf(check).stream()
                .filter(this::takesPart)
                .map(one -> request(one, check.hidden(), 0))
                .collect(Collectors.toCollection(ArrayList::new));
        boolean again = !left.isEmpty();
        while (again && cached().isEmpty() && !(endsAtFailure && failedTest().isPresent())) {
            Map<CheckRequest, CheckAnswer> answers = execute(List.copyOf(left));
            boolean noneCutOffYet = true;
            for (Map.Entry<CheckRequest, CheckAnswer> entry : answers.entrySet()) {
                Kind kind = entry.getValue().ending().kind();
                if (noneCutOffYet || kind == Kind.PASSED || kind.isCutOff()) {
                    cachedAnswers.putIfAbsent(entry.getKey(), entry.getValue());
                }
                noneCutOffYet &= !kind.isCutOff();
            }
            // Some errors end the whole execution.
            boolean endedEarly = !endsAtFailure && answers.size() < left.size() && answers.containsKey(running);
            again = left.removeIf(one -> isCutOff(answers.get(one)) || endedEarly && one == running) && !left.isEmpty();
        }
    }

    /** A hidden test may depend on a visible test, which therefore runs again. Its second result is not shown. */
    private boolean takesPart(CheckInfo other) {
        return (check.hidden() || !other.hidden())
                && subject.runs(other)
                && subject.notCompiled(other).isEmpty()
                && !isCutOff(cachedAnswers.get(request(other, other.hidden(), 0).untraced()));
    }

    /** Whether the test was stopped before it could clean up for the next one. False for null: no answer. */
    private static boolean isCutOff(CheckAnswer answer) {
        return answer != null && answer.ending().kind().isCutOff();
    }

    private Map<CheckRequest, CheckAnswer> execute(List<CheckRequest> requests) {
        Optional<String> givenUp = subject.hangs().whyGivenUp();
        if (givenUp.isPresent() && !limits.apply(check).isTimed()) {
            throw new HostGone(HostGone.Reason.GIVEN_UP, givenUp.get());
        }
        Map<CheckRequest, CheckAnswer> answers = new LinkedHashMap<>();
        running = requests.get(0);
        hasBegun = false;
        AtomicReference<Optional<SlowCall>> slow = new AtomicReference<>(Optional.empty());
        List<CheckRequest> sent =
                endsAtFailure ? requests.stream().map(CheckRequest::endingRun).toList() : requests;
        try {
            sandbox.run(subject, check.hidden(), sent, progress -> {
                slow.set(progress.slowCall());
                if (progress.slowCall().isEmpty()) {
                    running = requests.get(progress.index());
                    hasBegun = true;
                }
                progress.answer().ifPresent(answer -> answers.put(running, answer));
            });
        } catch (HostGone gone) {
            if (gone.reason() == HostGone.Reason.TIMED_OUT && !running.limits().isTimed()) {
                subject.hangs().add();
            }
            CheckRequest lost = running;
            boolean timedOut = gone.reason() == HostGone.Reason.TIMED_OUT;
            answers.put(lost, timedOut ? hungAnswer(gone, slow.get()) : retryGuardingHeap(lost, gone));
            running = lost;
        } catch (TaskCpuTime.UsedUp usedUp) {
            for (CheckRequest one : requests.stream().filter(usedUp::stops).toList()) {
                Kind kind = hasBegun && one == running ? Kind.ENDLESS : Kind.NOT_RUN;
                answers.putIfAbsent(one, CheckAnswer.of(kind, usedUp.getMessage()));
            }
        }
        return answers;
    }

    /**
     * A test with a timeout may use the whole heap, as under JUnit. If that ends its process, a second run stops the
     * call in time, to name the loop and to keep the other rows.
     */
    private CheckAnswer retryGuardingHeap(CheckRequest lost, HostGone gone) {
        return Optional.of(lost.guardingHeap())
                .filter(other -> other.limits().isTimed() && !other.equals(lost))
                .map(other -> execute(List.of(other)).get(other))
                .filter(again -> isCutOff(again) || again.ending().kind() == Kind.PASSED)
                .orElse(CheckAnswer.of(Kind.DIED, gone.getMessage()));
    }

    private static CheckAnswer hungAnswer(HostGone gone, Optional<SlowCall> slow) {
        String where = slow.map(SlowCall::call)
                .filter(call -> !call.isEmpty())
                .map(". It spent the most time in "::concat)
                .orElse("");
        TestPlace line = new TestPlace(slow.map(SlowCall::testPlace).orElse(""), "");
        return CheckAnswer.of(CheckAnswer.Ending.of(Kind.HUNG, gone.getMessage() + where, line));
    }

    /** The request holds only a hash of the grade's seed, which does not reveal the seed of any other check. */
    private CheckRequest request(CheckInfo one, boolean hidden, int shrinkTries) {
        Subject.bind(null, seed); // only so that seedFor works; no object is made
        return new CheckRequest(
                one.testName(),
                Subject.seedFor(one.id()),
                shrinkTries,
                limits.apply(one),
                sandbox.resources(hidden).toString(),
                traced);
    }
}
