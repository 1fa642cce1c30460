package gossipkit.mutants;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A diff laid onto a reference that may have changed since the diff was written. */
public final class Refit {

    private final List<String> header;
    private final Map<String, FileRefit> files = new LinkedHashMap<>();
    private final SortedMap<String, String> reference;

    /**
     * @param text the diff
     * @param reference the text of each file of the reference, by name
     * @throws BrokenMutant if that is no diff
     */
    public Refit(String text, SortedMap<String, String> reference) {
        this(DiffParts.of(text), reference);
    }

    private Refit(DiffParts parts, SortedMap<String, String> reference) {
        this(parts.header(), parts.files().stream().map(FilePatch::parse).toList(), reference);
    }

    Refit(List<String> header, List<FilePatch> patches, SortedMap<String, String> reference) {
        this.header = header;
        this.reference = reference;
        for (FilePatch patch : patches) {
            if (files.put(patch.file(), new FileRefit(patch, reference.get(patch.file()))) != null) {
                throw new BrokenMutant("names " + patch.file() + " twice: put its hunks under one ---");
            }
        }
    }

    /** The lines before the first {@code ---}. */
    public List<String> header() {
        return header;
    }

    /** The hunks that no longer have a place in the reference, each in a few words; empty if all have one. */
    public List<String> misfits() {
        return files.values().stream().flatMap(file -> file.misfits().stream()).toList();
    }

    /** The diff with the line numbers and the context of today. */
    String text() {
        List<String> lines = new ArrayList<>(header);
        files.values().forEach(file -> lines.addAll(file.text()));
        return String.join("\n", lines) + "\n";
    }

    /**
     * The updated diff, which is known to apply and to give {@link #mutated}.
     *
     * @throws BrokenMutant if the diff needs repair by hand
     */
    public String checkedText() {
        if (!misfits().isEmpty()) {
            throw new BrokenMutant(String.join(", ", misfits()));
        }
        String text = text();
        if (!FilePatch.applyAll(text, reference).equals(mutated())) {
            throw new BrokenMutant("cannot be laid onto the reference without doubt");
        }
        return text;
    }

    /** The reference with the hunks in it that have a place. */
    public SortedMap<String, String> mutated() {
        SortedMap<String, String> mutated = new TreeMap<>(reference);
        files.forEach((name, file) -> mutated.computeIfPresent(name, (same, text) -> file.mutated()));
        return mutated;
    }
}
