package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.CodeSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists the files of a teacher's starter folder, and recognises folders that hold a starter or a solution. */
public final class StarterFolder {

    /** What version control, builds, editors and file managers leave behind, and Exercism's folder for its reference. */
    private static final Pattern LEFTOVER = Pattern.compile(
            "(?i)(.*/)?(\\.(git|svn|hg|gradle|meta|metadata|history|idea|env|DS_Store|_[^/]*)|__MACOSX|Thumbs\\.db|desktop\\.ini|#[^/]*|[^/]*(~|\\.swp))(/.*)?");

    /** Matches a top folder of a project that keeps its starter and its solution side by side. */
    private static final Pattern STARTER_OR_SOLUTION_FOLDER = Pattern.compile(
            "(?i)^([^/]*[-_.])?(sol(n|utions?|ved)?|ref(erence)?|answers?|\\w*l(oe|ö)sung|corrig.|(?<starter>starter|skeleton|template|student))([-_][^/]*)?/");

    private StarterFolder() {}

    /** The files by their paths, with settings such as {@code .gitignore}. Empty if there is no such folder. */
    public static SortedMap<String, Path> filesIn(Path folder) throws IOException {
        SortedMap<String, Path> files =
                Files.isDirectory(folder) ? CodeSources.filesIn(folder.toRealPath()) : new TreeMap<>();
        files.keySet().removeIf(LEFTOVER.asMatchPredicate());
        return files;
    }

    /** Whether a path begins with a "version" of the project: a folder such as {@code solution} or {@code starter}. */
    public static boolean isInVersion(String path) {
        return STARTER_OR_SOLUTION_FOLDER.matcher(path).find();
    }

    /** Whether a path begins with a folder such as {@code solution}. */
    public static boolean isInSolution(String path) {
        Matcher version = STARTER_OR_SOLUTION_FOLDER.matcher(path);
        return version.find() && version.group("starter") == null;
    }

    /** The path without a top folder such as {@code solution} or {@code starter}. */
    public static String withoutVersion(String path) {
        return STARTER_OR_SOLUTION_FOLDER.matcher(path).replaceFirst("");
    }
}
