package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import java.util.SortedMap;

/** Decides whether a lab has strict limits if its {@code lab.yaml}, from an earlier release, lacks {@code strictLimits}. */
public interface Strictness {

    boolean isStrict(Lab lab, SortedMap<String, String> reference);
}
