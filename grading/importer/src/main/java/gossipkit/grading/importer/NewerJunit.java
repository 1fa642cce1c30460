package gossipkit.grading.importer;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out whether an imported project asks for a newer JUnit than the kit's, which may explain a refusal. */
final class NewerJunit {

    private static final int KITS_VERSION = 5;

    private static final Pattern VERSION_FILE = Pattern.compile(".*(gradle\\.properties|\\.versions\\.toml)");

    /** A name of JUnit directly before a version, as in a dependency, a property or the name of a jar. */
    private static final Pattern VERSION = Pattern.compile("(?i)(?<![\\w-])(?:use)?(?:junit|jupiter)[\\w.-]*?"
            + "(?:</artifactId>\\s*<version|['\"], *version)?[-\\s>:=('\"]+((\\d{1,3})\\.\\d+\\.\\d+)");

    private NewerJunit() {}

    /**
     * Names both versions in a refusal, if the project has a newer one.
     *
     * @param refusal its advice to correct the code or to add a library is dropped
     */
    static Optional<UsageError> explain(UsageError refusal, ExerciseFolder project) {
        String findings = refusal.getMessage().replaceFirst("\n(Correct |If that belongs).*$", "");
        return namedIn(project.files())
                .map(versions -> new UsageError(
                        versions + "\n" + findings + "\nIf your JUnit passes these tests, change what needs"
                                + " its version, or leave them out with --exclude.",
                        refusal));
    }

    static Optional<String> namedIn(Map<String, Path> files) {
        return files.entrySet().stream()
                .flatMap(file -> VERSION.matcher(textToSearch(file.getKey(), file.getValue()))
                        .results()
                        .filter(found -> Integer.parseInt(found.group(2)) > KITS_VERSION)
                        .map(found -> file.getKey() + " names JUnit " + found.group(1)
                                + ", but the kit runs tests with JUnit " + KITS_VERSION + "."))
                .findFirst();
    }

    private static String textToSearch(String path, Path file) {
        if (BuildFile.NAME.matcher(path).matches() || VERSION_FILE.matcher(path).matches()) {
            return TextFile.read(file);
        }
        return path.endsWith(".jar") ? file.getFileName().toString() : "";
    }
}
