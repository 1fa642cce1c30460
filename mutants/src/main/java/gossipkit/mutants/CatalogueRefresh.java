package gossipkit.mutants;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lays all diffs onto the reference as it is today, and writes those anew whose numbers or context have changed. */
final class CatalogueRefresh {

    private CatalogueRefresh() {}

    /**
     * @param solution the reference's sources
     * @param diffs the folder of the diffs
     */
    static Refreshed run(Path solution, Path diffs) throws IOException {
        SortedMap<String, String> reference = Sources.read(solution);
        Refreshed result = new Refreshed(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        for (Map.Entry<String, Path> diff : MutantCatalogue.files(diffs).entrySet()) {
            refresh(diff.getKey(), diff.getValue(), reference, result);
        }
        return result;
    }

    private static void refresh(String id, Path file, SortedMap<String, String> reference, Refreshed result)
            throws IOException {
        String old = TextFile.contentOf(file);
        try {
            String text = refreshed(id, old, reference);
            if (text.equals(old)) {
                result.same().add(id);
            } else {
                Sources.replace(file, text);
                result.rewritten().add(id);
            }
        } catch (BrokenMutant e) {
            result.stuck().put(id, e.getMessage());
        }
    }

    private static String refreshed(String id, String old, SortedMap<String, String> reference) {
        Refit refit = new Refit(old, reference);
        if (!refit.misfits().isEmpty()) {
            throw new BrokenMutant(String.join(", ", refit.misfits()));
        }
        String text = refit.text();
        // Whatever was laid where: the catalogue must read the same mistake out of it.
        if (!MutantDiff.parse(id, text).apply(reference).equals(refit.mutated())) {
            throw new BrokenMutant("cannot be laid onto the reference without doubt");
        }
        return text;
    }
}
