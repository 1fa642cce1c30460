package gossipkit.mutants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** One file's part of a diff, laid onto that file as it is today. */
final class FileRefit {

    private static final int LOW_COST_OF_LOST_LINE = 4;

    private final FilePatch patch;
    private final List<String> file;
    /** By the place of their first line. */
    private final TreeMap<Integer, Hunk> hunks = new TreeMap<>();

    private final List<String> misfits = new ArrayList<>();

    /** @param text the file, or null if there is none any more */
    FileRefit(FilePatch patch, String text) {
        this.patch = patch;
        this.file = text == null ? List.of() : List.of(text.split("\n", -1));
        for (int number = 1; number <= patch.hunks().size(); number++) {
            Hunk hunk = patch.hunks().get(number - 1);
            try {
                // git takes a hunk without trailing context to end the file, which may have grown. Hunks without any
                // context may touch each other, and leave no room for more.
                boolean isLast = number == patch.hunks().size() && (number == 1 || hunk.leading() > 0);
                put(hunk.leading(), Math.max(hunk.trailing(), isLast ? 1 : 0), placeChanges(hunk));
            } catch (BrokenMutant e) {
                misfits.add("hunk " + number + " of " + patch.file() + " " + e.getMessage());
            }
        }
    }

    /**
     * A low cost for lost lines finds the right place after a line has changed, and a high cost after many were added.
     * Unless the edit is clearly an insertion, both must agree.
     */
    private TreeMap<Integer, Hunk> placeChanges(Hunk hunk) {
        if (isSplitByInsertion(hunk.before())) {
            return placeChanges(hunk, file.size());
        }
        TreeMap<Integer, Hunk> placed = placeChanges(hunk, LOW_COST_OF_LOST_LINE);
        if (!placed.equals(placeChanges(hunk, file.size()))) {
            throw new BrokenMutant("resembles several places");
        }
        return placed;
    }

    /** Whether the file has all those lines, in two pieces around one block that repeats none of their statements. */
    private boolean isSplitByInsertion(List<String> lines) {
        for (int cut = 1; cut < lines.size(); cut++) {
            List<String> head = lines.subList(0, cut);
            List<String> tail = lines.subList(cut, lines.size());
            // One piece may be as common as a closing brace. Its occurrence next to the other piece counts.
            int searchFrom = occursTwice(tail) ? Collections.indexOfSubList(file, head) + cut : 0;
            int offset = Collections.indexOfSubList(file.subList(Math.min(searchFrom, file.size()), file.size()), tail);
            int end = searchFrom + offset;
            int start = offset < 0 ? -1 : Collections.lastIndexOfSubList(file.subList(0, end), head);
            if (start >= 0
                    && !(occursTwice(head) && occursTwice(tail))
                    && file.subList(start + cut, end).stream()
                            .noneMatch(line -> line.matches(".*\\w.*") && lines.contains(line))) {
                return true;
            }
        }
        return false;
    }

    /** Each change gets its own place, since the lines between two changes may have been edited. */
    private TreeMap<Integer, Hunk> placeChanges(Hunk hunk, int lostLineCost) {
        HunkAlignment alignment = new HunkAlignment(hunk.before(), file, lostLineCost);
        TreeMap<Integer, Hunk> placed = new TreeMap<>();
        hunk.changes().forEach((from, change) -> {
            List<Integer> places = alignment.places(from, from + change.before().size());
            if (places.size() > 1) {
                throw new BrokenMutant("fits in " + places.size() + " places");
            }
            if (places.isEmpty()
                    || file.isEmpty()
                    || places.get(0) < endOf(placed)
                    || placed.containsKey(places.get(0))) {
                throw new BrokenMutant("fits nowhere");
            }
            placed.put(places.get(0), change);
        });
        if (placed.isEmpty()) {
            throw new BrokenMutant("changes nothing");
        }
        if (alignment.isAmbiguous()) {
            throw new BrokenMutant("resembles several places");
        }
        return placed;
    }

    private static int endOf(SortedMap<Integer, Hunk> placed) {
        return placed.isEmpty()
                ? 0
                : placed.lastKey() + placed.get(placed.lastKey()).before().size();
    }

    /** Takes as much context from the file as the hunk had, or more if that would fit in two places. */
    private void put(int leading, int trailing, TreeMap<Integer, Hunk> changes) {
        int first = Math.max(0, changes.firstKey() - leading);
        // What follows the last line break is no line.
        int lineCount = file.size() - (file.get(file.size() - 1).isEmpty() ? 1 : 0);
        int end = Math.max(endOf(changes), Math.min(lineCount, endOf(changes) + trailing));
        while (occursTwice(file.subList(first, end))) {
            first = Math.max(0, first - 1);
            end = Math.min(file.size(), end + 1);
        }
        if (endOf(hunks.headMap(end)) > first) {
            throw new BrokenMutant("fits only where another hunk does");
        }
        List<String> lines = new ArrayList<>();
        int next = first;
        for (Map.Entry<Integer, Hunk> change : changes.entrySet()) {
            file.subList(next, change.getKey()).forEach(line -> lines.add(" " + line));
            lines.addAll(change.getValue().lines());
            next = change.getKey() + change.getValue().before().size();
        }
        file.subList(next, end).forEach(line -> lines.add(" " + line));
        hunks.put(first, new Hunk(lines));
    }

    private boolean occursTwice(List<String> lines) {
        return Collections.indexOfSubList(file, lines) != Collections.lastIndexOfSubList(file, lines);
    }

    /** The hunks that have no place, each in a few words. */
    List<String> misfits() {
        return misfits;
    }

    /** The part as it is to be written today, without the hunks that have no place. */
    List<String> text() {
        List<String> text = new ArrayList<>(patch.head());
        int grown = 0;
        for (Map.Entry<Integer, Hunk> hunk : hunks.entrySet()) {
            int line = hunk.getKey() + 1;
            text.addAll(hunk.getValue().text(line, line + grown));
            grown += hunk.getValue().after().size() - hunk.getValue().before().size();
        }
        return text;
    }

    /** The file with the hunks in it that have a place. */
    String mutated() {
        List<String> lines = new ArrayList<>(file);
        hunks.descendingMap().forEach((place, hunk) -> hunk.apply(lines, place));
        return String.join("\n", lines);
    }
}
