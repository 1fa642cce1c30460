package gossipkit.grading.report.text;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.lab.Lab;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lines of a report that say which of a submission's files were graded, and which were skipped. */
public final class FilesText {

    private static final int HELPERS_LISTED_MAX = 5;

    private FilesText() {}

    /** The selection of files, or empty if it is too obvious to mention. */
    public static Optional<FileSelection> worthTelling(Optional<FileSelection> files, Lab lab) {
        return files.filter(chosen -> !chosen.isObvious(lab.exercise().file()));
    }

    /** A line for the graded file, and one for each that was passed over. */
    public static List<String> lines(FileSelection files) {
        List<String> lines = new ArrayList<>(List.of("graded file: " + graded(files)));
        files.passedOver().forEach(file -> lines.add("passed over: " + file.file() + " - " + file.reason()));
        if (files.morePassedOver() > 0) {
            lines.add("passed over: " + files.morePassedOver() + " more");
        }
        files.remarks().forEach(remark -> lines.add("remark: " + remark));
        return lines;
    }

    public static String graded(FileSelection files) {
        List<String> helpers = files.helpers();
        if (helpers.isEmpty()) {
            return files.graded();
        }
        return files.graded() + ", with "
                + (helpers.size() > HELPERS_LISTED_MAX ? helpers.size() + " other files" : String.join(", ", helpers));
    }
}
