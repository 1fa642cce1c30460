package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Hands out a lab that release 1.2.0 or 1.3.0 imported into four Maven modules. Folders decide what is secret. */
record ConvertedForm(Lab lab) implements HandoutForm {

    @Override
    public void addToModules(Path root, HandoutFiles files) throws IOException {
        HandoutFiles ofLab = new HandoutFiles(new TreeMap<>(), new TreeMap<>());
        HandoutForm.super.addToModules(root, ofLab);
        ofLab.ofKit().keySet().removeIf(Contents::isHidden);
        leakSearch(root).requireNoneIn(ofLab.ofKit());
        files.ofKit().putAll(ofLab.ofKit());
    }

    @Override
    public SortedMap<String, byte[]> graderEntries(KitFolder kit, boolean withHidden) throws IOException {
        return withHidden ? lab.project().entries() : new PublicProject(lab).entries(leakSearch(kit.rootOf(lab)));
    }

    private LeakSearch leakSearch(Path root) throws IOException {
        List<ImportedLabFile> files = new ArrayList<>();
        files.addAll(ImportedLabFile.in(
                root.resolve("solution/src/main"), ImportedLabFile.Place.OTHER, FileRole.LEARNER, false));
        files.addAll(
                ImportedLabFile.in(root.resolve("tests/src/main"), ImportedLabFile.Place.OTHER, FileRole.TESTS, false));
        files.addAll(
                ImportedLabFile.in(root.resolve("exercise"), ImportedLabFile.Place.STARTER, FileRole.GIVEN, false));
        return new LeakSearch(lab.id(), files);
    }
}
