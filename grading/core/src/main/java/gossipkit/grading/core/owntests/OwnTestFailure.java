package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Outcome;

/**
 * Why a learner's test that has run scores nothing. The components are written to {@code tests.json} unchanged.
 *
 * @param on the implementation, as in {@link Implementation#name()}
 * @param place the file and line at which the test failed, or else those of its declaration
 */
public record OwnTestFailure(String on, Outcome outcome, String message, String place) {

    private static final int CHARS_MAX = 300;

    /** Makes the learner's texts safe to print, in one line. */
    public OwnTestFailure {
        message = Harmless.line(message.replaceAll("\\s+", " "), CHARS_MAX);
        place = Harmless.line(place, CHARS_MAX);
    }

    public String text() {
        return outcome + " on " + on + ", at " + place + ": " + message;
    }
}
