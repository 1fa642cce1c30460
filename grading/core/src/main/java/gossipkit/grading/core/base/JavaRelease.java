package gossipkit.grading.core.base;

import java.util.List;

/** The Java release that a lab is compiled for. The course chooses it, so a newer JDK does not change a grade. */
public enum JavaRelease {
    JAVA_17(17),
    JAVA_21(21),
    JAVA_25(25);

    /** The release of the kit itself, and of a course that names none. */
    public static final JavaRelease DEFAULT = JAVA_25;

    private final int number;

    JavaRelease(int number) {
        this.number = number;
    }

    /** The number that {@code course.yaml} and javac use, such as 21. */
    public int number() {
        return number;
    }

    /** The suffix for this release in names and hashes. It is empty for the default. */
    public String suffix() {
        return this == DEFAULT ? "" : "-java" + number;
    }

    /** The options that make javac compile for this release. */
    public List<String> compilerOptions() {
        // If javac is told to compile for its own release, it is only slower.
        return number == Runtime.version().feature() ? List.of() : List.of("--release", Integer.toString(number));
    }
}
