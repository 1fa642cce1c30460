package gossipkit.mutants;

import java.util.ArrayList;
import java.util.List;

/**
 * A diff in pieces.
 *
 * @param header the lines before the first {@code ---}
 * @param files for each file the lines from its {@code ---} on
 */
record DiffParts(List<String> header, List<List<String>> files) {

    /**
     * Cuts a diff.
     *
     * @throws BrokenMutant if it is about no file
     */
    static DiffParts of(String text) {
        List<String> lines = text.lines().toList();
        List<String> header = new ArrayList<>();
        List<List<String>> files = new ArrayList<>();
        List<String> part = header;
        for (int line = 0; line < lines.size(); line++) {
            if (startsFile(lines, line)) {
                part = new ArrayList<>();
                files.add(part);
            } else if (isShortHead(lines, line)) {
                part = new ArrayList<>(List.of(lines.get(line).replace("+++", "---")));
                files.add(part);
            }
            part.add(lines.get(line));
        }
        if (files.isEmpty()) {
            throw new BrokenMutant("holds no diff: no line starts with ---");
        }
        return new DiffParts(header, files);
    }

    /** A removed line may begin with --- too, but +++ does not follow it. */
    private static boolean startsFile(List<String> lines, int line) {
        boolean last = line + 1 == lines.size();
        return lines.get(line).startsWith("--- ")
                && (last || lines.get(line + 1).startsWith("+++ "));
    }

    /** A diff that is written by hand may name its file only once, as {@code +++ Member.java}. */
    private static boolean isShortHead(List<String> lines, int line) {
        return lines.get(line).matches("\\+\\+\\+ \\w+\\.java") && (line == 0 || !startsFile(lines, line - 1));
    }
}
