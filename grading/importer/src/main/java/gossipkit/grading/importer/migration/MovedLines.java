package gossipkit.grading.importer.migration;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines of a reference that change when it moves to another package. Mutants and exclusions may quote them. */
final class MovedLines {

    /** In a diff, a line of the reference follows a space or a minus. */
    private static final Pattern IN_DIFF = Pattern.compile("(?m)(?<=^[ -]).+");

    private final Map<String, String> newByOld = new TreeMap<>();

    /** Notes the changes of one file, whose lines have kept their numbers. */
    void add(String oldText, String newText) {
        List<String> before = List.of(oldText.split("\n", -1));
        List<String> after = List.of(newText.split("\n", -1));
        for (int line = 0; line < Math.min(before.size(), after.size()); line++) {
            if (!before.get(line).equals(after.get(line))) {
                newByOld.put(before.get(line), after.get(line));
            }
        }
    }

    String inDiff(String diff) {
        return IN_DIFF.matcher(diff)
                .replaceAll(line -> Matcher.quoteReplacement(newByOld.getOrDefault(line.group(), line.group())));
    }

    /** An exclusion reads: Class.method | mutator | line. */
    String inExclusions(String exclusions) {
        String text = exclusions;
        for (Map.Entry<String, String> line : newByOld.entrySet()) {
            text = text.replace(
                    "| " + line.getKey().strip(), "| " + line.getValue().strip());
        }
        return text;
    }
}
