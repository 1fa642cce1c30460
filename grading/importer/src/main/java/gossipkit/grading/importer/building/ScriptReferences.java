package gossipkit.grading.importer.building;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** Finds the files of a project that one of its build scripts mentions. */
public final class ScriptReferences {

    /** Matches script text that is not a path: a comment, or a variable for a folder such as {@code $ROOT/}. */
    private static final Pattern NON_PATH_TEXT =
            Pattern.compile("(?m)(?s:<!--.*?-->)|^\\s*(#|//).*|(\\w+://)?\\$[{(]?[\\w.]+[})$]?/");

    private static final Pattern PATH = Pattern.compile("[\\p{L}\\w./\\\\+-]+");

    /** Matches a module in a pom, or a quoted name such as {@code ":a:b"} in Gradle's settings. */
    private static final Pattern MODULE =
            Pattern.compile("(?:<(?:module|relativePath)>\\s*|['\"]:?)([\\w./:-]+)(?=\\s*[<'\"])");

    /** Matches what precedes the file with a plugin's rules, in a pom or a Gradle script. */
    private static final Pattern RULES = Pattern.compile(
            "(?:<(?:config|suppressions|header)Location>\\s*|\\bconfigFile\\b[^'\"\\n]*['\"]\\s*)(" + PATH + ")");

    private final Set<String> paths;
    private final Set<String> rules;
    private final Set<String> modules;

    public ScriptReferences(String script, String text) {
        String code = NON_PATH_TEXT.matcher(text).replaceAll(" ");
        paths = resolved(script, PATH.matcher(code).results().map(MatchResult::group));
        rules = resolved(script, RULES.matcher(code).results().map(match -> match.group(1)));
        boolean hasModules = script.matches("(.*/)?(pom\\.xml|settings\\.gradle(\\.kts)?)");
        modules = resolved(
                script,
                MODULE.matcher(hasModules ? code : "")
                        .results()
                        .map(module -> module.group(1).replace(':', '/')));
    }

    /** The script of a module may start a path at its own folder, or at the top of the project. */
    private static Set<String> resolved(String script, Stream<String> names) {
        return names.flatMap(name -> Stream.of(FilenameUtils.getPath(script) + name, name))
                .map(path -> FilenameUtils.normalizeNoEndSeparator(path, true))
                .filter(path -> path != null && !path.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Whether the script tells a plugin to read its rules from that file. */
    public boolean namesAsRules(String file) {
        return rules.contains(file);
    }

    /** A jar, and the build file of a module, also count if the script mentions only their folder. */
    public List<String> among(Collection<String> files) {
        return files.stream()
                .filter(file -> {
                    String folder = FilenameUtils.getPathNoEndSeparator(file);
                    return paths.contains(file)
                            || file.endsWith(".jar") && paths.contains(folder)
                            || BuildFile.NAME.matcher(file).matches() && modules.contains(folder);
                })
                .toList();
    }
}
