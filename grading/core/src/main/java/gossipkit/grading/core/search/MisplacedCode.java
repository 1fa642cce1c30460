package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Detects a learner's work outside the lab's folder of a handout, as happens after an upload in the browser. */
public record MisplacedCode(KitFolder handout, Lab lab) {

    /** The kit's own files in a handout, and libraries. */
    private static final Pattern KIT_FILE =
            Pattern.compile("(grading|tests/src|exercise/src/main/java/gossipkit/(?!exercise/)\\w+)/.*|.*\\.jar");

    /** Whether the handout has another version of one of the lab's classes, as a file or in an archive. */
    public boolean exists() {
        if (!handout.isLearners()) {
            return false;
        }
        try {
            SourceTree outside = new FolderTree(lab.id(), handout.root(), isOutsideTheLabs());
            return hasOtherVersion(
                    new SubmissionInventory(lab.id(), outside, new UnpackLimit(lab.id()), new HashMap<>()));
        } catch (IOException | Ungradable unreadable) {
            // Other files in the learner's repository must not stop the grading of the lab's folder.
            return false;
        }
    }

    private Predicate<String> isOutsideTheLabs() {
        List<String> folders = Labs.all().stream()
                .map(one -> PathOrder.nameIn(handout.root(), handout.exercise(one)))
                .map(folder -> folder.isEmpty() ? "" : folder + "/")
                .toList();
        Set<String> given = ProjectPlace.in(handout.root()).values().stream()
                .flatMap(place -> place.given().stream())
                .collect(Collectors.toSet());
        return path -> !KIT_FILE.matcher(path).matches()
                && !path.startsWith("tests/" + lab + "/") // an imported lab's given files, beside the kit's modules
                && !given.contains(path)
                && folders.stream().noneMatch(path::startsWith);
    }

    private boolean hasOtherVersion(SubmissionInventory outside) throws IOException, Ungradable {
        Path folder = handout.exercise(lab);
        List<SourceFile> inLabFolder = Files.isDirectory(folder)
                ? new SubmissionInventory(lab.id(), Map.of(lab.id(), folder)).sources()
                : List.of();
        WantedClass wanted = WantedClass.of(lab, lab.exercise());
        Predicate<SourceFile> isOfLab = file -> wanted.mayBeIn(file)
                || inLabFolder.stream()
                        .flatMap(own -> own.outline().types().stream())
                        .anyMatch(file::declares);
        Predicate<SourceFile> isOtherVersion = isOfLab.and(
                file -> inLabFolder.stream().map(SourceFile::codeHash).noneMatch(file.codeHash()::equals));
        outside.openArchives(isOtherVersion);
        return outside.sources().stream().anyMatch(isOtherVersion);
    }
}
