package gossipkit.grading.cli;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectLoader;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What commands work with. The checks are looked up when a command needs them, so that help is quick.
 *
 * @param subjects those of the kit, with its folder and its catalogue of mistakes
 * @param loader compiles and loads sources into this process
 * @param isolated does so for untrusted subjects; to be closed
 * @param checks those of a lab
 * @param settings how much a grade finds out
 * @param mutants the known mistakes
 */
public record Equipment(
        Subjects subjects,
        SubjectLoader loader,
        Supplier<IsolatedSubjects> isolated,
        Function<Lab, CheckCatalogue> checks,
        SuiteSettings settings,
        Supplier<List<KnownMutant>> mutants) {

    /** All that belongs to the kit which is being run. */
    public static Equipment ofKit() {
        Subjects subjects = new Subjects(KitFolder.find());
        return new Equipment(
                subjects,
                subjects,
                IsolatedSubjects::start,
                CheckCatalogue::of,
                SuiteSettings.explaining(),
                () -> subjects.mutants().list());
    }

    /** The folder of the kit. */
    public KitFolder kit() {
        return subjects.kit();
    }

    /** A grader for reports that people read. */
    public Grader grader(Lab lab) {
        return new Grader(checks.apply(lab), settings);
    }

    /** A grader that only asks what fails. */
    public Grader outcomes(Lab lab) {
        return new Grader(checks.apply(lab), SuiteSettings.outcomesOnly());
    }

    /** Runs some of the checks. */
    public Suite suite(Lab lab) {
        return new Suite(checks.apply(lab), settings);
    }

    /** Runs single runs again. */
    public Replay replay(Lab lab) {
        return new Replay(checks.apply(lab), new KillSwitch(settings.tryLimit()));
    }
}
