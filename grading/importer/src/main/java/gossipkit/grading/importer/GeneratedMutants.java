package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the diffs that an import has written into a lab, as opposed to the teacher's. */
final class GeneratedMutants {

    private GeneratedMutants() {}

    static boolean isGenerated(String path, byte[] content) {
        return path.endsWith(".diff") && TextFile.decode(content).lines().anyMatch("origin: pit"::equals);
    }

    /** The generated diffs of the lab in that folder, by their file names. */
    static SortedMap<String, byte[]> filesIn(Path lab) throws IOException {
        Path folder = lab.resolve("mutants");
        SortedMap<String, byte[]> files = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            files.putAll(CodeSources.contents(folder, path -> !path.contains("/")));
        }
        files.entrySet().removeIf(file -> !isGenerated(file.getKey(), file.getValue()));
        return files;
    }

    /**
     * The id and the new code of each mutant of one lab that the other lab lacks. Mutants are compared by their changed
     * lines, since an import renumbers them.
     */
    static List<String> onlyIn(Path lab, Path other) throws IOException {
        List<List<String>> unmatched = filesIn(other).values().stream()
                .map(GeneratedMutants::changedLines)
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> found = new ArrayList<>();
        filesIn(lab).forEach((name, diff) -> {
            List<String> change = changedLines(diff);
            if (!unmatched.remove(change)) {
                found.add(name.replace(".diff", ": ") + newCode(change));
            }
        });
        return found;
    }

    private static List<String> changedLines(byte[] diff) {
        return TextFile.decode(diff)
                .lines()
                .filter(line -> line.startsWith("-") || line.startsWith("+"))
                .toList();
    }

    private static String newCode(List<String> change) {
        return change.stream()
                .filter(line -> line.startsWith("+") && !line.startsWith("+++ "))
                .map(line -> line.substring(1).strip())
                .collect(Collectors.joining(" "))
                .strip();
    }
}
