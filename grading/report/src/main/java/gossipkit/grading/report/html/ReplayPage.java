package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.RunLog;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.report.text.FailureText;
import java.util.Optional;

/**
 * The page of one run of a check: the rule and the failure, every step, and the run as a diagram.
 *
 * @param title what it is a run of, safe to print
 * @param check what came of the run
 * @param log its steps; empty if none was recorded
 * @param hintSteps how many of the check's hints to show
 * @param oldToken whether the run was named by a token of an earlier release
 */
public record ReplayPage(String title, CheckReport check, Optional<RunLog> log, int hintSteps, boolean oldToken) {

    /** What is said instead of "passed" of an old token: the checks of its release may have seen more in that run. */
    public static final String NOTHING = "NOTHING SHOWN: this old token shows no mistake";

    /**
     * The page of that result.
     *
     * @param check the same result, as its readers may see it
     */
    public static ReplayPage of(
            String subject, CheckResult result, CheckReport check, int hintSteps, boolean oldToken) {
        Optional<RunLog> log = result.story()
                .map(story -> RunLog.of(story, result.prints(), result.calls()))
                .filter(steps -> !steps.lines().isEmpty());
        return new ReplayPage(
                Harmless.line(subject + ": " + check.id(), Harmless.CHARS_MAX), check, log, hintSteps, oldToken);
    }

    /** The whole page. */
    public String html() {
        return Templates.fill("report/replay.jte", this);
    }

    public Page page() {
        return addTo(Page.of(title).withStyle("report.css"));
    }

    /** That page, with what it takes to show the failure and the steps on it. */
    public Page addTo(Page page) {
        return page.withStyle("failure.css").withScript("replay.js");
    }

    /** What came of the run, in a few words. */
    public String verdict() {
        if (check.passed() && oldToken) {
            return NOTHING;
        }
        return check.passed() ? "PASSED: " + FailureText.whatHeld(check) : FailureText.word(check);
    }
}
