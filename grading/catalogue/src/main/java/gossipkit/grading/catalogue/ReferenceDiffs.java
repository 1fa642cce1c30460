package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.FilePatch;
import gossipkit.mutants.Refit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Repairs the diffs by which the kit's own tests edit a reference, after that reference has changed. */
final class ReferenceDiffs {

    /** The folders with diffs. Each has one subfolder per lab. */
    private static final List<String> FOLDERS = List.of(
            "grading/src/test/resources/allowed-edits",
            "grading/src/test/resources/classic-mistakes",
            "grading/src/test/resources/failed-set-ups",
            "grading/catalogue/src/test/resources/corners",
            "grading/catalogue/src/test/resources/plausible");

    /** Diffs that remove one task each. {@code without-task-9} applies after {@code without-task-10}. */
    private static final String STAGES = "mutants/stages";

    private static final Comparator<Path> BY_NUMBER =
            Comparator.comparingInt((Path file) -> file.toString().length()).thenComparing(PathOrder.PORTABLE);

    private final KitFolder kit;
    private final Lab lab;
    private final Refreshed result;

    /** @param result collects whether each diff was unchanged, was rewritten, or needs repair by hand */
    ReferenceDiffs(KitFolder kit, Lab lab, Refreshed result) {
        this.kit = kit;
        this.lab = lab;
        this.result = result;
    }

    void refresh() throws IOException {
        SortedMap<String, String> sources = Sources.read(kit.solution(lab));
        for (String folder : FOLDERS) {
            for (Path diff : diffsIn(folder)) {
                refresh(diff, sources);
            }
        }
        List<Path> stages =
                diffsIn(STAGES).stream().sorted(BY_NUMBER.reversed()).toList();
        for (Path stage : stages) {
            Optional<SortedMap<String, String>> edited = refresh(stage, sources);
            if (edited.isEmpty()) {
                stages.subList(stages.indexOf(stage) + 1, stages.size())
                        .forEach(later -> result.stuck().put(name(later), "repair " + stage.getFileName() + " first"));
                return;
            }
            sources = edited.get();
        }
    }

    /** Adapts one diff to the sources, and returns them with it applied. Empty if it needs repair by hand. */
    private Optional<SortedMap<String, String>> refresh(Path diff, SortedMap<String, String> sources)
            throws IOException {
        String old = TextFile.contentOf(diff);
        try {
            String text = fitted(old, sources);
            if (text.equals(old)) {
                result.same().add(name(diff));
            } else {
                Sources.replace(diff, text);
                result.rewritten().add(name(diff));
            }
            return Optional.of(FilePatch.applyAll(text, sources));
        } catch (BrokenMutant e) {
            result.stuck().put(name(diff), e.getMessage() + "; edit that file");
            return Optional.empty();
        }
    }

    /** Rewrites the diff only if it no longer applies. Outdated line numbers do no harm, since no report shows them. */
    static String fitted(String diff, SortedMap<String, String> sources) {
        try {
            FilePatch.applyAll(diff, sources);
            return diff;
        } catch (BrokenMutant doesNotApply) {
            return new Refit(diff, sources).checkedText();
        }
    }

    private List<Path> diffsIn(String folder) throws IOException {
        Path labFolder = kit.root().resolve(folder).resolve(lab.id());
        return Files.isDirectory(labFolder)
                ? PathOrder.list(labFolder, file -> file.toString().endsWith(MutantCatalogue.EXTENSION))
                : List.of();
    }

    private String name(Path diff) {
        return PathOrder.nameIn(kit.root(), diff);
    }
}
