package gossipkit.grading.instructor.cli.term;

import java.util.List;

/** Reads the notices from the outputs of a batch, as a teacher would. */
final class Listings {

    private Listings() {}

    static List<String> onScreen(String screen, String learner) {
        return screen.lines().filter(line -> line.contains(learner)).toList();
    }
}
