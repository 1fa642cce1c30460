package gossipkit.grading.core.search;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells one lab's files from those of other labs, in a submission that is a copy of a handout. It reads the handout's
 * list of projects, because a platform's package knows only the lab that it grades.
 */
final class LabFolders {

    private static final Pattern IN_LABS = Pattern.compile("(?:^|/)labs/([^/]+)/");

    private final SubmissionInventory inventory;
    private final Lab lab;
    private final String root;
    private final Map<String, ProjectPlace> places;
    private final Map<String, String> labByPath = new HashMap<>();
    private final Set<String> given = new HashSet<>();
    private final Map<String, Set<String>> namesByLab = new HashMap<>();
    private final boolean hasFolder;

    LabFolders(SubmissionInventory inventory, Lab lab) throws IOException {
        this.inventory = inventory;
        this.lab = lab;
        Optional<String> list = inventory.projectList();
        root = list.map(path -> path.substring(0, path.length() - ProjectPlace.FILE.length()))
                .orElse("");
        places = list.isPresent() ? placesIn(list.get()) : Map.of();
        places.values().forEach(place -> place.given().forEach(path -> given.add(root + path)));
        inventory.sources().forEach(file -> labOf(file.path()).ifPresent(id -> labByPath.put(file.path(), id)));
        hasFolder = labByPath.containsValue(lab.id());
    }

    /** A damaged list must not cost the learner any points, so it counts as none. */
    private Map<String, ProjectPlace> placesIn(String list) throws IOException {
        try {
            return inventory
                    .readData(list, Limits.SOURCE_FILE_BYTES)
                    .map(bytes -> ProjectPlace.parse(TextFile.decode(bytes)))
                    .orElse(Map.of());
        } catch (UsageError damaged) {
            return Map.of();
        }
    }

    private Optional<String> labOf(String path) {
        Matcher inLabs = IN_LABS.matcher(path);
        while (inLabs.find()) {
            if (places.containsKey(inLabs.group(1)) || Labs.has(inLabs.group(1))) {
                return Optional.of(inLabs.group(1));
            }
        }
        // The first lab of a handout may be at its root.
        return places.entrySet().stream()
                .filter(place -> path.startsWith(root + place.getValue().sources())
                        || path.startsWith(root + place.getValue().tests()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Where the handout expects the lab's tests; empty if the submission does not tell. */
    Optional<String> folderOfTests() {
        return Optional.ofNullable(places.get(lab.id()))
                .map(place -> place.tests() + lab.project().outline().mainFolder());
    }

    boolean isOwn(String path) {
        return lab.id().equals(labByPath.get(path));
    }

    /** The other lab whose file this is. Without a folder for this lab, learners have to write in another's. */
    Optional<String> otherLabOf(String path) {
        return Optional.ofNullable(labByPath.get(path))
                .filter(id -> !isOwn(path) && (hasFolder || given.contains(path)));
    }

    /** The simple names that mean something else in the folder of that other lab, even if this lab has them too. */
    Set<String> namesIn(String other) throws IOException, Ungradable {
        if (!namesByLab.containsKey(other)) {
            List<SourceFile> files = inventory.sources().stream()
                    .filter(file -> other.equals(labByPath.get(file.path())))
                    .toList();
            Set<String> names = new HashSet<>();
            files.forEach(file -> names.addAll(file.outline().types()));
            // A learner may have copied this lab's class there, so that misplaced tests compile.
            Set<String> copied = new HashSet<>(SubjectPackage.classesOf(lab));
            copied.removeAll(Labs.has(other) ? Set.of() : wordsOfGiven(files));
            names.removeAll(copied);
            names.addAll(Labs.has(other) ? SubjectPackage.classesOf(Labs.of(other)) : List.of());
            namesByLab.put(other, names);
        }
        return namesByLab.get(other);
    }

    private Set<String> wordsOfGiven(List<SourceFile> files) throws IOException, Ungradable {
        Set<String> words = new HashSet<>();
        for (SourceFile file : files) {
            if (given.contains(file.path())) {
                words.addAll(JavaLexer.words(List.of(file.text())));
            }
        }
        return words;
    }
}
