package gossipkit.grading.core.imported;

import gossipkit.grading.remote.testrunner.CheckRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The CPU time that the tests of one task have used in the sandbox. Each test with a timeout has an account of its own,
 * so that no other test can use up its time. The other tests share one.
 */
final class TaskCpuTime {
    private static final String SHARED_ACCOUNT = "";

    private final Map<String, Duration> spent = new HashMap<>();
    private Duration sharedLimit = Duration.ZERO;

    /** Thrown when an account has no time left, so that its tests cannot run. */
    static final class UsedUp extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String account;

        private UsedUp(String account, String message) {
            super(message);
            this.account = account;
        }

        boolean stops(CheckRequest request) {
            return accountOf(request).equals(account);
        }
    }

    /** Raises the shared limit to fit the longest of the tests. */
    void expect(List<CheckRequest> requests, int limitFactor) {
        for (CheckRequest request : requests) {
            Duration limit =
                    CheckLimits.computingOfTask(limitFactor, request.limits().computing(Duration.ZERO));
            sharedLimit = Collections.max(List.of(sharedLimit, limit));
        }
    }

    void charge(CheckRequest request, Duration time) {
        spent.merge(accountOf(request), time, Duration::plus);
    }

    /** @throws UsedUp if that test has no time left */
    void requireTimeFor(CheckRequest request) {
        String account = accountOf(request);
        boolean isShared = account.equals(SHARED_ACCOUNT);
        Duration limit = isShared ? sharedLimit : CheckLimits.computingOfTimedTest(request.limits());
        if (spent.getOrDefault(account, Duration.ZERO).compareTo(limit) > 0) {
            String who = isShared ? "the tests of this task" : "the runs of this test";
            throw new UsedUp(account, who + " together took more than " + limit.toSeconds() + " s of CPU time");
        }
    }

    private static String accountOf(CheckRequest request) {
        return request.limits().isTimed() ? request.test().toString() : SHARED_ACCOUNT;
    }
}
