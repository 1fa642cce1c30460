package gossipkit.grading.instructor.publish;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Maven coordinates of a jar in the repository that comes with a handout's or package's grader. */
record MavenArtifact(String name, String version) {

    private static final String GROUP = "gossipkit";

    static MavenArtifact of(Path jar) {
        String[] parts = jar.getFileName().toString().replace(".jar", "").split("-(?=\\d)", 2);
        return new MavenArtifact(parts[0], parts[1]);
    }

    /** The path of this artifact's file with that ending, such as {@code .jar}, in the repository. */
    String path(String ending) {
        return GROUP + "/" + name + "/" + version + "/" + name + "-" + version + ending;
    }

    byte[] pom(List<String> dependencyJars) {
        String dependencies =
                dependencyJars.stream().map(MavenArtifact::dependency).collect(Collectors.joining());
        return """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>%s</groupId>
                  <artifactId>%s</artifactId>
                  <version>%s</version>
                  <dependencies>
                %s  </dependencies>
                </project>
                """.formatted(GROUP, name, version, dependencies).getBytes(StandardCharsets.UTF_8);
    }

    private static String dependency(String jar) {
        String[] parts = jar.split("/");
        int last = parts.length - 1;
        String group = Stream.of(parts).limit(last - 2).collect(Collectors.joining("."));
        String artifact = parts[last - 2];
        String version = parts[last - 1];
        return "    <dependency><groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId><version>"
                + version + "</version></dependency>\n";
    }
}
