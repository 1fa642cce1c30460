package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.MutantDiff;
import gossipkit.mutants.MutantHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The known mistakes, lab by lab: those of an exercise sheet first, by letter, then the kit's own, by id. */
record MutantCatalogue(List<Entry> entries) {

    static final String EXTENSION = ".diff";

    private static final Comparator<MutantHeader> SHEET_FIRST = Comparator.comparing(
                    (MutantHeader header) -> header.fields().get("origin"))
            .reversed()
            .thenComparing(MutantHeader::letter)
            .thenComparing(MutantHeader::id);

    /** A diff against the reference of that lab. */
    record Entry(Lab lab, MutantDiff diff) {

        KnownMutant mutant() {
            Map<String, String> fields = diff.header().fields();
            return new KnownMutant(
                    lab,
                    fields.get("id"),
                    fields.get("title"),
                    fields.get("rule"),
                    fields.get("origin"),
                    fields.get("declared"),
                    fields.get("belief"),
                    fields.get("wrong"));
        }
    }

    MutantCatalogue {
        Comparator<Entry> byLab = Comparator.comparing(entry -> entry.lab().id());
        entries = entries.stream()
                .sorted(byLab.thenComparing(entry -> entry.diff().header(), SHEET_FIRST))
                .toList();
    }

    /**
     * The diffs in a jar or folder. Each lies in a folder with the name of its lab.
     *
     * @throws UsageError if a diff is not as it must be
     */
    static MutantCatalogue in(Path place) {
        List<Entry> entries = new ArrayList<>();
        Map<String, Lab> labs = new HashMap<>();
        try {
            CodeSources.contents(place, path -> path.endsWith(EXTENSION)).forEach((path, bytes) -> {
                Path file = Path.of(path);
                Lab lab = labs.computeIfAbsent(file.getParent().getFileName().toString(), Labs::of);
                try {
                    entries.add(new Entry(lab, MutantDiff.parse(idOf(file), TextFile.decode(bytes))));
                } catch (BrokenMutant e) {
                    throw broken(idOf(file), e);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MutantCatalogue(entries);
    }

    /**
     * This catalogue with the mutants of a course in it.
     *
     * @throws UsageError if a diff of the course is not as it must be, or another mutant has its id
     */
    MutantCatalogue with(SortedMap<Path, String> ofCourse) {
        List<Entry> all = new ArrayList<>(entries);
        ofCourse.forEach((file, lab) -> {
            MutantDiff diff = read(file);
            for (Entry other : all) {
                if (other.diff().header().id().equals(diff.header().id())) {
                    throw new UsageError(
                            file + ": the lab " + other.lab() + " has a mutant with this id already: choose another");
                }
            }
            all.add(new Entry(Labs.of(lab), diff));
        });
        return new MutantCatalogue(all);
    }

    private static MutantDiff read(Path file) {
        String text = TextFile.read(file);
        try {
            return MutantDiff.parse(idOf(file), text);
        } catch (BrokenMutant e) {
            throw new UsageError(file.toString(), e.lineIn(text), e.getMessage());
        }
    }

    /** Tells the user which diff is broken. */
    static UsageError broken(String id, BrokenMutant why) {
        return new UsageError(id + EXTENSION, 0, why.getMessage());
    }

    static String idOf(Path diff) {
        String name = diff.getFileName().toString();
        return name.substring(0, name.length() - EXTENSION.length());
    }
}
