package gossipkit.mutants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a diff that is about one file.
 *
 * @param head the two lines that name the file
 * @param hunks what is changed there
 */
public record FilePatch(List<String> head, List<Hunk> hunks) {

    private static final Pattern HUNK = Pattern.compile("@@ -\\d+(?:,(\\d+))? \\+\\d+(?:,(\\d+))? @@.*");

    /**
     * Reads one file's part of a unified diff.
     *
     * @param lines from {@code ---} to the last line of the last hunk
     * @throws BrokenMutant if it is not such a part
     */
    static FilePatch parse(List<String> lines) {
        boolean complete = lines.size() > 2 && lines.get(1).startsWith("+++ ");
        if (!complete) {
            throw new BrokenMutant("after --- there must be +++ and a hunk");
        }
        List<Hunk> hunks = new ArrayList<>();
        int start = 2;
        for (int line = start + 1; line <= lines.size(); line++) {
            if (line == lines.size() || lines.get(line).startsWith("@@")) {
                hunks.add(hunk(lines.get(start), lines.subList(start + 1, line)));
                start = line;
            }
        }
        return new FilePatch(lines.subList(0, 2), hunks);
    }

    private static Hunk hunk(String header, List<String> lines) {
        if (header.equals("@@")) {
            // Whoever edits a hunk by hand need not count its lines.
            return new Hunk(lines);
        }
        Matcher sizes = HUNK.matcher(header);
        if (!sizes.matches()) {
            throw new BrokenMutant("expected a hunk's @@ line, found \"" + header + "\"", header);
        }
        Hunk hunk = new Hunk(lines);
        while (hunk.endsBlank() && hunk.before().size() > size(sizes.group(1))) {
            hunk = hunk.withoutLastLine();
        }
        int missing = size(sizes.group(1)) - hunk.before().size();
        // An editor may also have trimmed a last line of context that was blank.
        if (missing < 0
                || missing > 1
                || missing != size(sizes.group(2)) - hunk.after().size()) {
            throw new BrokenMutant("the hunk " + header + " has other numbers of lines than it says", header);
        }
        return hunk;
    }

    private static int size(String number) {
        return number == null ? 1 : Integer.parseInt(number);
    }

    /** The file's path below the reference's folder. */
    String file() {
        String path = head.get(0).substring("--- ".length()).split("\t")[0].strip();
        return path.startsWith("a/") ? path.substring(2) : path;
    }

    /**
     * The file with all hunks applied. Where a hunk's lines lie is for the lines to say, not for the number in its
     * header: they must occur exactly once.
     *
     * @param text the file
     * @throws BrokenMutant if a hunk's lines occur not at all, or more than once
     */
    String apply(String text) {
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        for (Hunk written : hunks) {
            Hunk hunk = written;
            // In a hunk without numbers, only the file tells a blank line of context from one that an editor has added.
            while (hunk.endsBlank() && Collections.indexOfSubList(lines, hunk.before()) < 0) {
                hunk = hunk.withoutLastLine();
            }
            hunk.apply(lines, theOnlyPlace(hunk.before(), lines));
        }
        return String.join("\n", lines);
    }

    /** The files after the diff, which needs no mutant's header. Throws unless each hunk fits exactly one place. */
    public static SortedMap<String, String> applyAll(String diff, SortedMap<String, String> files) {
        return applyAll(
                DiffParts.of(diff).files().stream().map(FilePatch::parse).toList(), files);
    }

    /** @throws BrokenMutant if a hunk does not fit in exactly one place, or nothing changes */
    static SortedMap<String, String> applyAll(List<FilePatch> patches, SortedMap<String, String> reference) {
        TreeMap<String, String> mutated = new TreeMap<>(reference);
        for (FilePatch patch : patches) {
            if (!mutated.containsKey(patch.file())) {
                throw new BrokenMutant("the reference has no file " + patch.file());
            }
            mutated.computeIfPresent(patch.file(), (file, text) -> patch.apply(text));
        }
        if (mutated.equals(reference)) {
            throw new BrokenMutant("changes nothing");
        }
        return mutated;
    }

    private int theOnlyPlace(List<String> wanted, List<String> lines) {
        int first = Collections.indexOfSubList(lines, wanted);
        if (first < 0) {
            throw new BrokenMutant("no longer fits " + file() + ": nothing there reads " + excerpt(wanted));
        }
        if (first != Collections.lastIndexOfSubList(lines, wanted)) {
            throw new BrokenMutant("fits " + file() + " in more than one place: " + excerpt(wanted));
        }
        return first;
    }

    /** The first line that tells something. */
    private static String excerpt(List<String> lines) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> line.length() > 1)
                .findFirst()
                .map(line -> "\"" + line + "\"")
                .orElse("like an empty hunk");
    }
}
