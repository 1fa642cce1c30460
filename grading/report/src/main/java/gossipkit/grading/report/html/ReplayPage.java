package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.RunLog;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.report.text.FailureText;
import java.util.Optional;

/**
 * The HTML page that {@code replay} writes for one run of a check: the rule, the failure, each step and a diagram.
 *
 * @param title the subject and the check's id, safe to print
 * @param log the steps of the run; empty if none was recorded
 * @param hintSteps how many of the check's hints to show
 * @param oldToken whether the run was named by a token of an earlier release
 */
public record ReplayPage(String title, CheckReport check, Optional<RunLog> log, int hintSteps, boolean oldToken) {

    /** Replaces "passed" for a token of an earlier release, whose checks may have found more in that run. */
    public static final String NOTHING = "NOTHING SHOWN: this old token shows no mistake";

    /** @param check the same result, reduced to what the page's readers may see */
    public static ReplayPage of(
            String subject, CheckResult result, CheckReport check, int hintSteps, boolean oldToken) {
        Optional<RunLog> log = result.story()
                .map(story -> RunLog.of(
                        story, result.prints(), result.calls(), result.failure().flatMap(Failure::step)))
                .filter(steps -> !steps.lines().isEmpty());
        return new ReplayPage(
                Harmless.line(subject + ": " + check.id(), Harmless.CHARS_MAX), check, log, hintSteps, oldToken);
    }

    public String html() {
        return Templates.fill("report/replay.jte", this);
    }

    public Page page() {
        return addTo(Page.of(title).withStyle("report.css"));
    }

    /** Adds to the page the style and the script that show the failure and the steps. */
    public Page addTo(Page page) {
        return page.withStyle("failure.css").withScript("replay.js");
    }

    /** Whether the check passed in this run, in a few words. This is not a grade's {@code Verdict}. */
    public String verdict() {
        if (check.passed() && oldToken) {
            return NOTHING;
        }
        return check.passed() ? "PASSED: " + FailureText.whatHeld(check) : FailureText.word(check);
    }
}
