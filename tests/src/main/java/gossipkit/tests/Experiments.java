package gossipkit.tests;

import java.util.List;
import java.util.function.Supplier;

/**
 * The programs that a lab's debrief runs on the learner's code, with {@code kit experiment}. The kit looks for them in
 * the class {@code gossipkit.tests.LAB.debrief.LabExperiments}.
 */
public interface Experiments {

    /** All experiments, in the order of their numbers. */
    List<Experiment> all();

    /**
     * One experiment. It only reports what happens: no result is correct or wrong.
     *
     * @param title its heading in the debrief
     * @param program makes members with {@link Subject#make}, calls them, and returns the lines to print
     */
    record Experiment(String title, Supplier<List<String>> program) {}
}
