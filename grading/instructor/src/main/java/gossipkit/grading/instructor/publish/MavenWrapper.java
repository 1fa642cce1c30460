package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Apache's Maven wrapper, with which learners need not install Maven. The kit's build fetches its scripts. */
final class MavenWrapper {

    /** For a {@code .gitattributes} that has no rule for all files: each script runs only with its own line ends. */
    static final String ATTRIBUTES = "/mvnw text eol=lf\n/mvnw.cmd text eol=crlf\n";

    private MavenWrapper() {}

    /** Its files, by their paths from the folder of the pom. */
    static Map<String, byte[]> files() {
        return Map.of(
                "mvnw", read("mvnw"),
                "mvnw.cmd", read("mvnw.cmd"),
                ".mvn/wrapper/maven-wrapper.properties", read("maven-wrapper.properties"));
    }

    private static byte[] read(String name) {
        return Resource.text(MavenWrapper.class, "wrapper/" + name).getBytes(StandardCharsets.UTF_8);
    }
}
