package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.DiffText;
import gossipkit.mutants.MutantDiff;
import gossipkit.mutants.MutantHeader;
import gossipkit.mutants.Refit;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where mutants are written: a folder for each with a copy of the reference to put the mistake into, and
 * {@code header.txt}, what the mutant says about itself.
 *
 * @param solution the reference's sources
 * @param diffs where the diffs are
 * @param drafts where the folders are
 */
record Workshop(Path solution, Path diffs, Path drafts) {

    static final String HEADER = "header.txt";

    private static final Pattern ID = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
    private static final Pattern MOVABLE_HUNK = Pattern.compile("(?m)^@@ -(?![01],)\\d+,(\\d+) \\+\\d+,(\\d+) @@.*");

    /**
     * Whether that mutant is being written.
     *
     * @throws UsageError if that cannot be an id
     */
    boolean isOpen(String id) {
        if (!ID.matcher(id).matches()) {
            throw new UsageError("not an id: \"" + id + "\"; small letters, digits and hyphens make one");
        }
        return Files.exists(folder(id).resolve(HEADER));
    }

    /**
     * Lays out the folder: the reference as it is, or with the mutant in it if there is one of that id.
     *
     * @return the hunks of that mutant that no longer have a place, and so are not in the copy
     */
    List<String> open(String id) throws IOException {
        SortedMap<String, String> sources = Sources.read(solution);
        List<String> header = MutantHeader.blank(id);
        List<String> misfits = List.of();
        if (Files.exists(diff(id))) {
            Refit refit = new Refit(TextFile.contentOf(diff(id)), sources);
            sources = refit.mutated();
            header = refit.header();
            misfits = refit.misfits();
        }
        Map<String, String> files = new TreeMap<>(sources);
        files.put(HEADER, String.join("\n", header) + "\n");
        Sources.write(files, folder(id));
        return misfits;
    }

    /**
     * Makes the diff out of the folder, whose copy is gone then: the diff holds all that was in it.
     *
     * @throws UsageError if no diff can be made of it; then nothing is changed
     */
    void close(String id) throws IOException {
        SortedMap<String, String> edited = Sources.read(folder(id));
        SortedMap<String, String> reference = Sources.read(solution);
        // Other files in subfolders are the user's own, such as an editor's backups.
        edited.keySet().removeIf(path -> path.contains("/") && !reference.containsKey(path));
        try {
            List<String> header = TextFile.contentOf(folder(id).resolve(HEADER))
                    .stripTrailing()
                    .lines()
                    .toList();
            Sources.replace(diff(id), DiffText.of(id, header, reference, edited));
        } catch (BrokenMutant e) {
            throw new UsageError(folder(id) + ": " + e.getMessage());
        }
        delete(folder(id), edited.keySet());
    }

    private static void delete(Path folder, Set<String> sources) throws IOException {
        for (String file : sources) {
            Files.delete(folder.resolve(file));
        }
        Files.delete(folder.resolve(HEADER));
        try {
            Files.delete(folder);
        } catch (DirectoryNotEmptyException e) {
            // What else its user keeps there is not in the diff.
        }
    }

    /** Lays all diffs onto today's reference, and rewrites those whose context has changed. */
    Refreshed refresh() throws IOException {
        SortedMap<String, String> reference = Sources.read(solution);
        Refreshed result = new Refreshed(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        List<Path> files = PathOrder.list(diffs, file -> file.toString().endsWith(MutantCatalogue.EXTENSION));
        for (String id : files.stream().map(MutantCatalogue::idOf).sorted().toList()) {
            refresh(id, reference, result);
        }
        return result;
    }

    private void refresh(String id, SortedMap<String, String> reference, Refreshed result) throws IOException {
        String old = TextFile.contentOf(diff(id));
        try {
            String text = new Refit(old, reference).checkedText();
            // The catalogue also demands a header and few hunks.
            MutantDiff.parse(id, text);
            if (onlyMoved(old, text)) {
                result.same().add(id);
            } else {
                Sources.replace(diff(id), text);
                result.rewritten().add(id);
            }
        } catch (BrokenMutant e) {
            result.stuck().put(id, e.getMessage());
        }
    }

    /** The kit and git both search for a hunk's lines, but git expects a hunk that begins at line 1 only there. */
    private static boolean onlyMoved(String old, String refitted) {
        return withoutPlaces(old).equals(withoutPlaces(refitted));
    }

    private static String withoutPlaces(String diff) {
        return MOVABLE_HUNK.matcher(diff.replace("\r\n", "\n")).replaceAll("@@ $1 $2");
    }

    private Path folder(String id) {
        return drafts.resolve(id);
    }

    private Path diff(String id) {
        return diffs.resolve(id + MutantCatalogue.EXTENSION);
    }
}
