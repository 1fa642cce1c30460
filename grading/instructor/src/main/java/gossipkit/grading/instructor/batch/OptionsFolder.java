package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where a results folder keeps its options, a file for each. */
public record OptionsFolder(Path path) {
    public static final String NAME = "terms";

    /** Names the lab that the options are for. */
    public static final String LAB = "lab";

    /** The columns of --adjust that hold the instructor's notes, and do not count. */
    public static final String NOTES = "notes";

    /** The names in the instructor's tables that have matched a learner in some run. */
    public static final String MATCHED_NAMES = "fitted-names";

    /** The pattern that the submissions' names follow. */
    public static final String PATTERN = "pattern";

    public static final List<String> TABLE_ENDINGS = List.of(".csv", ".xlsx");

    public static OptionsFolder in(Path out) {
        return new OptionsFolder(out.resolve(NAME));
    }

    /** The file for an option that is no table. */
    public Path fileOf(String option) {
        return path.resolve(option + ".txt");
    }

    /** The name under which the folder keeps the path that an option's table was read from. */
    public static String originOf(String option) {
        return option + "-origin";
    }

    /** The value of an option that is no table. */
    public Optional<String> text(String option) {
        return has(option) ? Optional.of(TextFile.read(fileOf(option)).strip()) : Optional.empty();
    }

    public boolean has(String option) {
        return Files.exists(fileOf(option));
    }
}
