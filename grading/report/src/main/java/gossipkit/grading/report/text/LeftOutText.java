package gossipkit.grading.report.text;

import gossipkit.grading.core.submission.UngradedCode;
import java.util.List;

/** Formats the list of a learner's own tests and helpers that were not graded, for the report on tests. */
public final class LeftOutText {

    private static final int SHOWN_MAX = 200;

    private LeftOutText() {}

    /** Each left-out part with its place, and its reason below it. Neighbours with the same reason share it. */
    public static String of(String heading, List<UngradedCode> all, Paint paint) {
        List<UngradedCode> shown = all.subList(0, Math.min(all.size(), SHOWN_MAX));
        StringBuilder text = new StringBuilder("  " + heading + "\n");
        for (int i = 0; i < shown.size(); i++) {
            UngradedCode one = shown.get(i);
            text.append("    ").append(paint.bad(one.title())).append('\n');
            if (i + 1 == shown.size() || !shown.get(i + 1).reason().equals(one.reason())) {
                text.append("      ").append(one.reason()).append('\n');
            }
        }
        return text + (all.size() > SHOWN_MAX ? "    ... and " + (all.size() - SHOWN_MAX) + " more\n" : "");
    }
}
