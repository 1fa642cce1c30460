package gossipkit.grading.core.search;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/** Detects a learner's work outside the lab's folder of a handout, as happens after an upload in the browser. */
public record MisplacedCode(KitFolder handout, Lab lab) {

    /** The kit's own files in a handout, and libraries. */
    private static final Pattern KIT_FILE =
            Pattern.compile("(grading|tests/src|exercise/src/main/java/gossipkit/(?!exercise/)\\w+)/.*|.*\\.jar");

    /** Whether the search of a batch takes, or passes over, code that the lab's folder does not have. */
    public boolean exists() {
        if (!handout.isLearners()) {
            return false;
        }
        try {
            SourceTree tree = new FolderTree(lab.id(), handout.root(), mayBeOfLab());
            return findsOtherCode(new SubmissionInventory(lab.id(), tree));
        } catch (Ungradable why) {
            return why.verdict() == Verdict.AMBIGUOUS;
        } catch (IOException unreadable) {
            // Other files in the learner's repository must not stop the grading of the lab's folder.
            return false;
        }
    }

    private Predicate<String> mayBeOfLab() {
        String own = folderOf(lab);
        Map<Lab, String> others = new HashMap<>();
        Labs.all().stream().filter(other -> !other.equals(lab)).forEach(other -> others.put(other, folderOf(other)));
        Set<String> given = ProjectPlace.in(handout.root()).values().stream()
                .flatMap(place -> place.given().stream())
                .collect(Collectors.toSet());
        return path -> !KIT_FILE.matcher(path).matches()
                && !path.startsWith("tests/" + lab + "/") // an imported lab's given files, beside the kit's modules
                && !given.contains(path)
                && (path.startsWith(own)
                        || others.keySet().stream()
                                .filter(other -> path.startsWith(others.get(other)))
                                .allMatch(other -> isClassOf(lab, path) && !isClassOf(other, path)));
    }

    private static boolean isClassOf(Lab owner, String path) {
        return SubjectPackage.classesOf(owner).contains(FilenameUtils.getBaseName(path));
    }

    private String folderOf(Lab owner) {
        String folder = PathOrder.nameIn(handout.root(), handout.exercise(owner));
        return folder.isEmpty() ? "" : folder + "/";
    }

    private boolean findsOtherCode(SubmissionInventory inventory) throws IOException, Ungradable {
        SourceSearch search = new SourceSearch(inventory);
        FileSelection found =
                search.find(WantedClass.ofEach(List.of(lab))).selection().orElseThrow();
        Set<String> considered = new HashSet<>(search.copiesPassedOver());
        considered.add(found.graded());
        considered.addAll(found.helpers());
        String folder = folderOf(lab);
        Set<String> inFolder = inventory.sources().stream()
                .filter(file -> file.path().startsWith(folder))
                .map(SourceFile::codeHash)
                .collect(Collectors.toSet());
        return inventory.sources().stream()
                .anyMatch(file -> considered.contains(file.path()) && !inFolder.contains(file.codeHash()));
    }
}
