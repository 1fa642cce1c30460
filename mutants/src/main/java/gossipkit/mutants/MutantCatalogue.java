package gossipkit.mutants;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The known mistakes of a lab: those of the exercise sheet first, by letter, then the kit's own, by id.
 *
 * @param lab whose reference they change
 * @param diffs all of them
 */
record MutantCatalogue(Lab lab, List<MutantDiff> diffs) {

    static final String EXTENSION = ".diff";

    private static final Comparator<MutantHeader> SHEET_FIRST = Comparator.comparing(
                    (MutantHeader header) -> header.fields().get("origin"))
            .reversed()
            .thenComparing(MutantHeader::letter)
            .thenComparing(MutantHeader::id);

    /**
     * The catalogues of this kit, one for each lab.
     *
     * @throws UsageError if a diff is not as it must be
     */
    static List<MutantCatalogue> ofKit() {
        List<MutantCatalogue> labs = new ArrayList<>();
        try {
            CodeSources.read(CodeSources.of(MutantCatalogue.class), root -> {
                for (Path folder : PathOrder.list(root.resolve("gossipkit/mutants"), Files::isDirectory)) {
                    String lab = folder.getFileName().toString().replace("/", "");
                    labs.add(in(folder, Labs.of(lab)));
                }
            });
            return labs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Those catalogues with the mutants of a course in them.
     *
     * @throws UsageError if a diff of the course is not as it must be, or another mutant has its id
     */
    static List<MutantCatalogue> withCourse(List<MutantCatalogue> ofKit, SortedMap<Path, String> ofCourse) {
        SortedMap<String, List<MutantDiff>> byLab = new TreeMap<>();
        Map<String, String> labsById = new HashMap<>();
        for (MutantCatalogue catalogue : ofKit) {
            byLab.put(catalogue.lab().id(), new ArrayList<>(catalogue.diffs()));
            catalogue
                    .diffs()
                    .forEach(diff ->
                            labsById.put(diff.header().id(), catalogue.lab().id()));
        }
        ofCourse.forEach((file, lab) -> {
            MutantDiff diff = read(file);
            String other = labsById.put(diff.header().id(), lab);
            if (other != null) {
                throw new UsageError(
                        file + ": the lab " + other + " has a mutant with this id already: choose another");
            }
            byLab.computeIfAbsent(lab, first -> new ArrayList<>()).add(diff);
        });
        return byLab.entrySet().stream()
                .map(lab -> sorted(Labs.of(lab.getKey()), lab.getValue()))
                .toList();
    }

    private static MutantDiff read(Path file) {
        String name = file.getFileName().toString();
        String text = TextFile.read(file);
        try {
            return MutantDiff.parse(name.substring(0, name.length() - EXTENSION.length()), text);
        } catch (BrokenMutant e) {
            throw e.in(file, text);
        }
    }

    private static MutantCatalogue sorted(Lab lab, List<MutantDiff> diffs) {
        diffs.sort(Comparator.comparing(MutantDiff::header, SHEET_FIRST));
        return new MutantCatalogue(lab, diffs);
    }

    /**
     * The catalogue of the diffs in that folder.
     *
     * @throws UsageError if a diff is not as it must be
     * @throws IOException if they cannot be read
     */
    static MutantCatalogue in(Path folder, Lab lab) throws IOException {
        List<MutantDiff> diffs = new ArrayList<>();
        for (Map.Entry<String, Path> file : files(folder).entrySet()) {
            try {
                diffs.add(MutantDiff.parse(file.getKey(), TextFile.contentOf(file.getValue())));
            } catch (BrokenMutant e) {
                throw e.in(file.getKey());
            }
        }
        return sorted(lab, diffs);
    }

    /** The diffs in that folder, by the ids of their mutants. */
    static SortedMap<String, Path> files(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Path file : PathOrder.list(folder, entry -> entry.toString().endsWith(EXTENSION))) {
            String name = file.getFileName().toString();
            files.put(name.substring(0, name.length() - EXTENSION.length()), file);
        }
        return files;
    }
}
