package gossipkit.grading.importer;

import gossipkit.grading.core.imported.StarterFolder;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Picks the instruction pages of an imported project by their file names, and skips answer keys and notes. */
final class InstructionPages {

    private static final String INSTRUCTION_WORD =
            "(readme|instruction|introduction|assignment|exercise|task|spec|problem|question|description|handout|aufgabe|[eé]nonc|sujet|lab|hw)";
    private static final String EXTENSION = "\\.(md|txt|html?|pdf|docx?|odt|rst|adoc)";
    private static final Pattern CANDIDATE =
            Pattern.compile("(?i)([^/]+/)?" + INSTRUCTION_WORD + "[^/]*" + EXTENSION + "|readme");

    /** Matches a name that consists only of numbers and the words above, and so surely belongs to instructions. */
    private static final Pattern CERTAIN = Pattern.compile("(?i)(docs?/)?(" + INSTRUCTION_WORD
            + "(s|n|[eé]|ification|nstellung)?[-_ ./\\d]*?)+(\\.append|[._-](en|de|fr|es))?(" + EXTENSION + ")?");

    private static final Pattern TEACHER_ONLY_WORD = Pattern.compile(
            "(?i)rubric|marking|grading|grader|(?<![a-z])(keys?|marks|grades|notes|ans|sols|model|ta|private|internal)(?![a-z])");

    private InstructionPages() {}

    /** Returns the paths that surely are instructions. If there is only one candidate, returns that candidate. */
    static List<String> among(Collection<String> paths) {
        List<String> candidates = paths.stream()
                .filter(CANDIDATE.asMatchPredicate())
                .filter(path -> !looksPrivate(path))
                .toList();
        List<String> certain = candidates.stream()
                .filter(path ->
                        CERTAIN.matcher(StarterFolder.withoutVersion(path)).matches())
                .toList();
        return candidates.size() == 1 ? candidates : certain;
    }

    /** Whether the path suggests a solution, an answer key or a teacher's notes. */
    static boolean looksPrivate(String path) {
        String words = path.replaceAll("(?<=[a-z])(?=[A-Z])", "-");
        return ExerciseFolder.SOLUTION.matcher(words).find()
                || TEACHER_ONLY_WORD.matcher(words).find();
    }
}
