package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import java.util.SortedMap;

/** Lets the rule of an earlier release decide for a lab whose card lacks {@code strictLimits}. */
public interface Strictness {

    boolean isStrict(Lab lab, SortedMap<String, String> reference);
}
