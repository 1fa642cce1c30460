package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Reads files for a handout as git would check them out, whatever the instructor's system or editor changed. */
final class PortableFiles {

    private static final Pattern TEXT =
            Pattern.compile(".*(\\.(java|md|xml|txt|ya?ml|json|config|cmd|gitignore|gitattributes)|LICENSE|/kit)");
    private static final Pattern EDITOR_LEFTOVERS =
            Pattern.compile("(?i)\\.DS_Store|\\._.*|Thumbs\\.db|desktop\\.ini|.*~|\\..*\\.swp");

    private PortableFiles() {}

    /** The files below a folder, by their paths from there. */
    static SortedMap<String, Path> in(Path folder) throws IOException {
        SortedMap<String, Path> files = CodeSources.filesIn(folder);
        files.values()
                .removeIf(file ->
                        EDITOR_LEFTOVERS.matcher(file.getFileName().toString()).matches());
        return files;
    }

    /** Text comes in UTF-8, with the line ends that {@code .gitattributes} asks for. */
    static byte[] read(Path file) throws IOException {
        String path = PathOrder.withSlashes(file);
        if (!TEXT.matcher(path).matches()) {
            return Files.readAllBytes(file);
        }
        String lineEnd = path.endsWith(".cmd") ? "\r\n" : "\n";
        return TextFile.contentOf(file).replaceAll("\r?\n", lineEnd).getBytes(StandardCharsets.UTF_8);
    }
}
