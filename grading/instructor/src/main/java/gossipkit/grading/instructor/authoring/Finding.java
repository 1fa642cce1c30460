package gossipkit.grading.instructor.authoring;

import java.nio.file.Path;
import java.util.List;

/**
 * Whether the kit keeps one of its promises.
 *
 * @param promise what it promises
 * @param kept whether it is so
 * @param detail what was found, in one line
 * @param flaws the places to change, as far as they are known
 * @param isAdvice whether it is only about something optional that a lab lacks
 */
public record Finding(String promise, boolean kept, String detail, List<Flaw> flaws, boolean isAdvice) {

    /** A finding about a promise. */
    public Finding(String promise, boolean kept, String detail, List<Flaw> flaws) {
        this(promise, kept, detail, flaws, false);
    }

    /** That the lab would be better with something that it lacks. */
    public static Finding advice(String lack, String benefit) {
        return new Finding(lack, true, benefit, List.of(), true);
    }

    /** A finding that blames no file. */
    public Finding(String promise, boolean kept, String detail) {
        this(promise, kept, detail, List.of());
    }

    /**
     * A promise that is kept unless there are flaws.
     *
     * @param examined the detail if it is kept
     */
    public static Finding of(String promise, String examined, List<Flaw> flaws) {
        String count = flaws.size() + (flaws.size() == 1 ? " problem" : " problems");
        return new Finding(promise, flaws.isEmpty(), flaws.isEmpty() ? examined : count, List.copyOf(flaws));
    }

    /** The same with that flaw, unless the promise is kept. */
    public Finding blaming(Path file, String advice) {
        return kept ? this : new Finding(promise, false, detail, List.of(new Flaw(file, advice)));
    }

    /** This finding, as one about a course with that setting. */
    public Finding under(String setting) {
        return new Finding("with \"" + setting + "\", " + promise, kept, detail, flaws, isAdvice);
    }
}
