package gossipkit.mutants;

import java.util.List;
import java.util.SortedMap;

/**
 * One mistake, as a diff against the reference.
 *
 * @param header what it says about itself
 * @param patches what it changes, file by file
 */
public record MutantDiff(MutantHeader header, List<FilePatch> patches) {

    /** A mistake is one thing: a diff with more hunks than this holds several, or code around it. */
    static final int HUNKS_MAX = 3;

    /**
     * Reads a diff.
     *
     * @param id its file name, without {@code .diff}
     * @param text its content
     * @throws BrokenMutant if its header or its hunks are not as they must be
     */
    public static MutantDiff parse(String id, String text) {
        DiffParts parts = DiffParts.of(text);
        MutantHeader header = MutantHeader.parse(id, parts.header());
        List<FilePatch> patches = parts.files().stream().map(FilePatch::parse).toList();
        int hunks = patches.stream().mapToInt(patch -> patch.hunks().size()).sum();
        if (hunks > HUNKS_MAX) {
            throw new BrokenMutant(hunks + " hunks: at most " + HUNKS_MAX);
        }
        return new MutantDiff(header, patches);
    }

    /**
     * The reference with the mistake in it.
     *
     * @param reference the text of each file, by name
     * @throws BrokenMutant if a hunk does not fit, in exactly one place, or nothing changes
     */
    public SortedMap<String, String> apply(SortedMap<String, String> reference) {
        return FilePatch.applyAll(patches, reference);
    }

    /**
     * As {@link #apply}, but the lines around a change may differ, as they do in a reference that a course has edited.
     *
     * @throws BrokenMutant if a change has no sure place there
     */
    public SortedMap<String, String> applyToEdited(SortedMap<String, String> reference) {
        try {
            return apply(reference);
        } catch (BrokenMutant contextDiffers) {
            return FilePatch.applyAll(new Refit(List.of(), patches, reference).checkedText(), reference);
        }
    }
}
