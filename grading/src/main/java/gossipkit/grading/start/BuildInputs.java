package gossipkit.grading.start;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the kit of a checkout is built from, as {@link #FILE} lists it.
 *
 * @param paths poms and folders of sources
 * @param leftOut folders in those that the build does not read
 */
record BuildInputs(List<Path> paths, List<Path> leftOut) {

    static final String FILE = "grading/build-inputs.txt";

    static BuildInputs of(Path root) throws IOException {
        List<Path> paths = new ArrayList<>();
        List<Path> leftOut = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve(FILE))) {
            if (line.startsWith("!")) {
                leftOut.add(root.resolve(line.substring(1)));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                paths.addAll(expand(root, List.of(line.split("/"))));
            }
        }
        return new BuildInputs(paths, leftOut);
    }

    /** The existing paths below a folder whose names match these globs, one for each level. */
    private static List<Path> expand(Path folder, List<String> globs) throws IOException {
        if (globs.isEmpty()) {
            return List.of(folder);
        }
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> matches = Files.newDirectoryStream(folder, globs.getFirst())) {
                for (Path match : matches) {
                    found.addAll(expand(match, globs.subList(1, globs.size())));
                }
            }
        }
        return found;
    }

    /** Whether a relevant file or folder is newer than that time. */
    boolean hasChangedSince(FileTime time, Predicate<Path> isRelevant) throws IOException {
        for (Path input : paths) {
            try (Stream<Path> newer = Files.find(
                    input,
                    Integer.MAX_VALUE,
                    (_, attributes) -> attributes.lastModifiedTime().compareTo(time) > 0)) {
                if (newer.filter(path -> leftOut.stream().noneMatch(path::startsWith))
                        .anyMatch(isRelevant)) {
                    return true;
                }
            }
        }
        return false;
    }
}
