package gossipkit.mutants;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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
                try (Stream<Path> folders = Files.list(root.resolve("gossipkit/mutants"))) {
                    for (Path folder :
                            folders.filter(Files::isDirectory).sorted().toList()) {
                        String lab = folder.getFileName().toString().replace("/", "");
                        labs.add(in(folder, Labs.of(lab)));
                    }
                }
            });
            return labs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
                diffs.add(MutantDiff.parse(file.getKey(), Files.readString(file.getValue())));
            } catch (BrokenMutant e) {
                throw e.in(file.getKey());
            }
        }
        diffs.sort(Comparator.comparing(MutantDiff::header, SHEET_FIRST));
        return new MutantCatalogue(lab, diffs);
    }

    /** The diffs in that folder, by the ids of their mutants. */
    static SortedMap<String, Path> files(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> entries = Files.list(folder)) {
            entries.forEach(file -> {
                String name = file.getFileName().toString();
                if (name.endsWith(EXTENSION)) {
                    files.put(name.substring(0, name.length() - EXTENSION.length()), file);
                }
            });
        }
        return files;
    }
}
