package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.TypeReferences;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.io.FilenameUtils;

/** Finds the files of a project that look like code but are data, such as the input of a parser's tests. */
public final class DataFiles {
    private static final Pattern QUOTED_FILE = Pattern.compile("\"(?:\\.?/)?([^\"\\n]+\\.java)\"");

    private DataFiles() {}

    /** Whether the file is in a resource folder of Maven or Gradle, where nothing is code. */
    public static boolean isResource(String path) {
        return path.matches("(?s)(.*/)?src/(main|test)/resources/.*");
    }

    /** Whether the file is in a folder with code or settings for Maven or Gradle itself. */
    public static boolean isOfBuildTool(String path) {
        return path.matches("(?s)(.*/)?(\\.mvn|buildSrc|build-logic)/.*");
    }

    /** The resources among the Java files, and each in a folder "resources" or named by a string that no code uses. */
    public static Set<String> javaAmong(Map<String, Path> files) {
        Map<String, String> texts = new TreeMap<>();
        files.keySet().stream()
                .filter(path -> path.endsWith(".java"))
                .forEach(path -> texts.put(path, ProjectSources.text(files.get(path))));
        List<String> quoted = texts.values().stream()
                .flatMap(text -> QUOTED_FILE.matcher(text).results().map(name -> "/" + name.group(1)))
                .toList();
        Set<String> data = new HashSet<>(texts.keySet());
        data.removeIf(path -> !isResource(path) && !mayBeData("/" + path, texts.get(path), quoted));
        Predicate<String> isCode = path -> {
            Map<String, String> code = new TreeMap<>(texts);
            code.keySet().removeAll(data);
            return !isResource(path)
                    && (liesWithReference(path, code) || code.values().stream().anyMatch(user -> uses(user, path)));
        };
        while (data.stream().anyMatch(isCode)) {
            data.stream().filter(isCode).toList().forEach(data::remove);
        }
        return data;
    }

    /** Tests may list the files to hand in. As data, an untested part of the solution would go to learners. */
    private static boolean liesWithReference(String path, Map<String, String> code) {
        boolean isBesideCode = code.keySet().stream()
                .filter(other -> FilenameUtils.getPath(other).equals(FilenameUtils.getPath(path)))
                .anyMatch(other -> !new TypeReferences(code.get(other)).mayDeclareTests());
        return ("/" + path).contains("/src/main/java/") || isBesideCode && !("/" + path).contains("/resources/");
    }

    private static boolean mayBeData(String path, String text, List<String> quoted) {
        return (path.contains("/resources/") || quoted.stream().anyMatch(path::endsWith))
                && !SourceOutline.of(text).packageName().contains("resources")
                && !new TypeReferences(text).mayDeclareTests();
    }

    /** Whether the code names the file's class, directly or in a string for reflection. */
    private static boolean uses(String code, String path) {
        String name = FilenameUtils.getBaseName(path);
        return code.contains("\"" + name + "\"")
                || code.contains("." + name + "\"")
                || JavaLexer.tokens(code).contains(name);
    }
}
