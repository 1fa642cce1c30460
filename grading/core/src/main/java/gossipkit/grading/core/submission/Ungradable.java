package gossipkit.grading.core.submission;

import gossipkit.grading.core.archive.UnpackException;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.base.Verdict;
import java.util.List;
import java.util.stream.Collectors;

/** A subject that cannot be graded, through a fault of its own or of the grader. */
public final class Ungradable extends Exception {

    private static final long serialVersionUID = 1L;

    private final Verdict verdict;
    private final String subject;
    private final transient List<SourceError> errors;

    /**
     * @param verdict why: anything but {@link Verdict#GRADED}
     * @param subject the subject's name, as in {@link LoadedSubject#name()}
     * @param reason what was wrong, where, and what to do; the first line says it all
     */
    public Ungradable(Verdict verdict, String subject, String reason) {
        this(verdict, subject, List.of(SourceError.of(reason)));
    }

    /** The reason has a line for each error. */
    public Ungradable(Verdict verdict, String subject, List<SourceError> errors) {
        super(errors.stream().map(SourceError::toString).collect(Collectors.joining("\n")));
        this.errors = errors;
        this.verdict = verdict;
        this.subject = subject;
    }

    public Ungradable(String subject, UnpackException refused) {
        this(Verdict.UNREADABLE, subject, refused.getMessage());
    }

    public List<SourceError> errors() {
        return errors;
    }

    /** Why. */
    public Verdict verdict() {
        return verdict;
    }

    /** The subject's name. */
    public String subject() {
        return subject;
    }

    /** What was wrong, where, and what to do. */
    public String reason() {
        return getMessage();
    }

    /** The same where the subject is the kit's own, and so must have a grade. */
    public GraderFault asFault() {
        return new GraderFault(subject + " cannot be graded: " + getMessage(), this);
    }

    /** @throws GraderFault if the grader or the machine is to blame */
    public void requireSubjectAtFault() {
        if (verdict == Verdict.GRADER_ERROR) {
            throw asFault();
        }
    }

    /** Reads, compiles or loads a subject. */
    @FunctionalInterface
    public interface Attempt<T> {
        T run() throws Ungradable;
    }

    /** Runs an attempt on one of the kit's own subjects, whose failure is a {@link GraderFault}. */
    public static <T> T orFault(Attempt<T> attempt) {
        try {
            return attempt.run();
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }
}
