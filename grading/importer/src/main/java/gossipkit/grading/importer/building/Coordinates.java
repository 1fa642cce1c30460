package gossipkit.grading.importer.building;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A library as a Gradle build names it.
 *
 * @param version in Gradle's notation; empty if a platform or a constraint chooses it
 */
record Coordinates(String group, String name, String version) {

    private static final Pattern NOTATION = Pattern.compile("([\\w.-]+):([\\w.-]+)(?::([\\w.+!,()\\[\\] -]+))?");

    /** Reads {@code group:name} or {@code group:name:version}. Empty for any other text, as one with a variable. */
    static Optional<Coordinates> parse(String text) {
        return Optional.of(NOTATION.matcher(text))
                .filter(Matcher::matches)
                .map(found ->
                        new Coordinates(found.group(1), found.group(2), found.group(3) == null ? "" : found.group(3)));
    }

    /** Whether a version stands for several, as {@code [1.0, 2.0)}, {@code 1.+} and {@code latest.release} do. */
    static boolean isRange(String version) {
        return version.matches("[\\[\\](].*|.*\\+|latest\\..*");
    }

    String module() {
        return group + ":" + name;
    }

    /** The elements of a dependency in a pom. */
    String asXml() {
        return "<groupId>" + group + "</groupId><artifactId>" + name + "</artifactId>"
                + (version.isEmpty() ? "" : "<version>" + mavenVersion() + "</version>");
    }

    private String mavenVersion() {
        // "[1, 2[!!1.5" is a strict range with a preferred version, and "1.5!!" a strict version.
        String chosen = version.replaceFirst("!!$", "").replaceFirst(".*!!", "").replace(" ", "");
        if (chosen.equals("+") || chosen.startsWith("latest.")) {
            return "[0,)";
        } else if (chosen.endsWith(".+")) {
            // Maven would count 2.0-beta as less than 2, so the range cannot end there.
            return "[" + chosen.replace(".+", "") + "," + chosen.replace("+", "999999") + "]";
        }
        return chosen.replaceFirst("^]", "(").replaceFirst("\\[$", ")");
    }
}
