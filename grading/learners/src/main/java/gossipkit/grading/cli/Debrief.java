package gossipkit.grading.cli;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.tests.Experiments;
import gossipkit.tests.Experiments.Experiment;
import java.nio.file.Files;
import java.util.List;

/** Finds a lab's debrief page, and the experiments that {@code kit experiment} runs for that page. */
record Debrief(Lab lab) {

    /** The path of the page from the root of the kit. */
    String page() {
        return "exercise/" + lab + "/DEBRIEF.md";
    }

    /** The line in a report that points to the page; empty until the learner has full points in all tasks. */
    String pointer(KitFolder kit, GradeReport report) {
        boolean finished = report.passed() && report.hasFullScore();
        // The experiments may call the code of any task.
        return finished && lab.hasAllTasks() && Files.exists(kit.root().resolve(page()))
                ? "\n  All points. Next: experiments with your code, and a quiz, in " + page() + "\n"
                : "";
    }

    /** The lab's experiments; none if its page only uses other commands. */
    List<Experiment> experiments() {
        String name = "gossipkit.tests." + lab + ".debrief.LabExperiments";
        try {
            return Class.forName(name)
                    .asSubclass(Experiments.class)
                    .getConstructor()
                    .newInstance()
                    .all();
        } catch (ClassNotFoundException none) {
            return List.of();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new GraderFault(name + " must be public, implement Experiments, and take no arguments", e);
        }
    }
}
