package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import java.util.ArrayList;
import java.util.List;

/** Names the broken clause of a rule of the lab "versions", from how the result differs. */
public final class Clauses {

    private Clauses() {}

    /** The calls that change values. Each has two clauses of rule V1: for a lost value, and for a surplus value. */
    public enum After {
        WRITE("V1.write-keeps", "V1.write-replaces"),
        DELETE("V1.delete-keeps", "V1.delete-removes"),
        MERGE("V1.merge-keeps", "V1.merge-removes");

        private final String missing;
        private final String surplus;

        After(String missing, String surplus) {
            this.missing = missing;
            this.surplus = surplus;
        }

        String clause(List<Bytes> expected, List<Bytes> found) {
            List<Bytes> lost = new ArrayList<>(expected);
            found.forEach(lost::remove);
            return lost.isEmpty() ? surplus : missing;
        }
    }

    /** Returns the clause of rule A1 that a wrong context from a write or delete breaks. */
    public static String ofAnswer(Context expected, Context found) {
        return found != null && Values.hasMore(found, expected) ? "A1.nothing-unseen" : "A1.all-seen";
    }
}
