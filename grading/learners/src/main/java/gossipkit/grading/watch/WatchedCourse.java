package gossipkit.grading.watch;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Labs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Follows {@code course.yaml} for {@code kit watch}, and keeps a grader with the newest settings. */
public final class WatchedCourse {

    private final Optional<Path> file;
    private final Supplier<Grader> graders;
    private Optional<String> applied = Optional.empty();
    private Grader grader;

    /**
     * @param file empty if the command has no course folder
     * @param graders makes a grader for the lab as {@link Labs} has it at that moment
     */
    public WatchedCourse(Optional<Path> file, Supplier<Grader> graders) {
        this.file = file;
        this.graders = graders;
    }

    /** For a {@link SourceWatch}: the text of the file, or why it cannot be read. */
    public String look() {
        try {
            return file.map(TextFile::read).orElse("");
        } catch (UsageError gone) {
            return gone.getMessage();
        }
    }

    /**
     * Returns the same grader until the file changes.
     *
     * @throws UsageError if the file is missing or wrong
     */
    public Grader grader() {
        Optional<String> text = file.map(TextFile::read);
        if (grader == null || !text.equals(applied)) {
            text.ifPresent(Labs::reload);
            applied = text;
            grader = graders.get();
        }
        return grader;
    }
}
