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
    private final Supplier<Grader> graderFactory;
    private Optional<String> appliedYaml = Optional.empty();
    private Grader grader;

    /** {@code file} is empty without a course folder. The factory reads the lab from {@link Labs} each time. */
    public WatchedCourse(Optional<Path> file, Supplier<Grader> graderFactory) {
        this.file = file;
        this.graderFactory = graderFactory;
    }

    /** For a {@link SourceWatch}: the text of the file, or why it cannot be read. */
    public String look() {
        try {
            return file.map(TextFile::read).orElse("");
        } catch (UsageError gone) {
            return gone.getMessage();
        }
    }

    /** Returns the same grader until the file changes. Throws a {@link UsageError} if the file is missing or wrong. */
    public Grader grader() {
        Optional<String> text = file.map(TextFile::read);
        if (grader == null || !text.equals(appliedYaml)) {
            text.ifPresent(Labs::reload);
            appliedYaml = text;
            grader = graderFactory.get();
        }
        return grader;
    }
}
