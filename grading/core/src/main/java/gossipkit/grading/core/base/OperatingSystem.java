package gossipkit.grading.core.base;

/** The systems that the kit tells apart. */
public enum OperatingSystem {
    LINUX,
    WINDOWS,
    /** macOS, and the rest of the Unix family. */
    OTHER;

    public boolean isCurrent() {
        String name = System.getProperty("os.name");
        return this == (name.equals("Linux") ? LINUX : name.startsWith("Windows") ? WINDOWS : OTHER);
    }
}
