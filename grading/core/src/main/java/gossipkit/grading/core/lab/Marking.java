package gossipkit.grading.core.lab;

/** What a course holds its learners to: the values of {@code rules} in {@code course.yaml}. */
public enum Marking {
    /** The detailed checks run, and the rules that they name share a task's points. */
    RULES("true"),
    /** The properties of the lab's {@link FirstPage} take the place of the detailed checks. */
    PAGE("page"),
    /** The essential checks alone decide the points, and the detailed checks give advice. */
    ESSENTIAL("false");

    private final String value;

    Marking(String value) {
        this.value = value;
    }

    /** As {@code course.yaml} has it. */
    public String value() {
        return value;
    }

    /** Whether this makes a short lab, whose points need fewer than all rules. */
    public boolean isShort() {
        return this != RULES;
    }

    /** For a hash of the course's settings. Empty by default, so that stored hashes stay valid. */
    public String suffix() {
        return isShort() ? " rules=" + value : "";
    }

    /** For a hash of what a grade runs. Empty if that is the detailed checks, whose results serve two markings. */
    public String suffixOfChecks() {
        return this == PAGE ? suffix() : "";
    }
}
