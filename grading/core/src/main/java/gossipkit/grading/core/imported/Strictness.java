package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import java.util.SortedMap;

/** Decides whether a lab has strict limits if its older {@code lab.yaml} lacks the key {@code strictLimits}. */
public interface Strictness {

    boolean isStrict(Lab lab, SortedMap<String, String> reference);
}
