package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.text.MarkdownText;
import java.nio.file.Files;

/**
 * The files that every learner gets in a hunt, beside their own buggy class.
 *
 * @param instructions the text of {@code HUNT.md}
 * @param test the source of the test that learners start from
 */
public record HuntTask(Lab lab, String instructions, String test) {

    /** The file in which learners show their bug. */
    static final String TEST = "HuntTest.java";

    public static HuntTask of(KitFolder kit, Lab lab) {
        String test = Files.exists(kit.huntTest(lab)) ? TextFile.read(kit.huntTest(lab)) : fillIn("HuntTest.txt", lab);
        return new HuntTask(lab, fillIn("HUNT.md", lab), test);
    }

    private static String fillIn(String template, Lab lab) {
        return Resource.text(HuntTask.class, template)
                .replace("@lab@", lab.id())
                .replace("@package@", LabName.inJava(lab.id()))
                .replace("@class@", lab.exercise().className())
                .replace("@vocabulary@", lab.vocabulary())
                .replace("@course@", MarkdownText.course(lab.terms()));
    }
}
