package gossipkit.grading.report.platform;

import java.nio.charset.StandardCharsets;

/** How many more failures go into a file or a field. Those that do not fit are left out whole, and counted. */
final class Room {

    private int bytes;
    private int leftOut;

    /** @param bytes of UTF-8 */
    Room(int bytes) {
        this.bytes = bytes;
    }

    /** That failure if there is room for all of it, and then there is less; otherwise nothing. */
    String take(String failure) {
        if (!holds(failure)) {
            leftOut++;
            return "";
        }
        bytes -= size(failure);
        return failure;
    }

    boolean holds(String failure) {
        return size(failure) <= bytes;
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** A paragraph on what is left out, or nothing if nothing is. */
    String note() {
        return leftOut == 0
                ? ""
                : "\nThis report has no room for " + leftOut + (leftOut == 1 ? " more failure" : " more failures")
                        + ": report.json has all.\n";
    }
}
