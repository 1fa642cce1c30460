package gossipkit.grading.remote.host;

import java.io.File;
import java.util.stream.Stream;

/** A harmless program in the place of a submission, which shows whether that place can be used. */
public final class Probe {

    private Probe() {}

    /**
     * Ends with status 0 if nothing can be seen that must not be.
     *
     * @param hidden files of the kit
     */
    public static void main(String[] hidden) {
        boolean seen = Stream.of(hidden).anyMatch(file -> new File(file).exists());
        System.exit(seen ? 1 : 0);
    }
}
