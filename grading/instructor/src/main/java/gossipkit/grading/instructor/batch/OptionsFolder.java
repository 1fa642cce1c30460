package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Where a results folder keeps the options of one lab, a file for each. Each lab has its own, since downloads of two
 * labs often share a name and so a results folder.
 *
 * @param firstLab the lab that the results folder was first used for
 */
public record OptionsFolder(Path path, String firstLab) {

    public static final String NAME = "terms";

    /** Names the lab that the options are for. */
    public static final String LAB = "lab";

    /** The columns of --adjust that hold the instructor's notes, and do not count. */
    public static final String NOTES = "notes";

    /** The names in the instructor's tables that have matched a learner in some run. */
    public static final String MATCHED_NAMES = "fitted-names";

    public static final List<String> TABLE_ENDINGS = List.of(".csv", ".xlsx");

    public static OptionsFolder of(Path out, String lab) {
        OptionsFolder top = new OptionsFolder(out.resolve(NAME), lab);
        String firstLab = top.has(LAB) ? TextFile.read(top.fileOf(LAB)).strip() : lab;
        return firstLab.equals(lab) ? top : new OptionsFolder(top.path.resolve(lab), firstLab);
    }

    /** The file for an option that is no table. */
    public Path fileOf(String option) {
        return path.resolve(option + ".txt");
    }

    public boolean has(String option) {
        return Files.exists(fileOf(option));
    }
}
