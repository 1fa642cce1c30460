package gossipkit.grading.core.base;

/**
 * How to get the programs that the kit needs, for the end of a message. It names no package manager, because many
 * systems offer only versions that are too old. The launch scripts have the same words.
 */
public final class InstallAdvice {

    public static final String JDK = "install a JDK, 25 or newer, from https://adoptium.net,"
            + " and set JAVA_HOME to the folder that has its bin folder";

    public static final String MAVEN = "install Maven, 3.10 or newer, from https://maven.apache.org/download.cgi,"
            + " and add its bin folder to PATH";

    private InstallAdvice() {}
}
