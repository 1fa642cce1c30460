package gossipkit.grading.core.compat;

import java.util.Optional;

/** Recovers what was exported to the gradebook from a remark in {@code final.csv}. Older releases kept no record. */
public final class LegacyExportRemark {

    private LegacyExportRemark() {}

    /** The comment that was exported with the mark; empty if the mark was not exported. */
    public static Optional<String> exported(String remark) {
        return Optional.of(remark.split("; check: ", 2)[0]).filter(comment -> !comment.contains("; not written: "));
    }
}
