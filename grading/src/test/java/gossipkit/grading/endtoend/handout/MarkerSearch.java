package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.tukaani.xz.XZInputStream;

/** Finds markers in the names and bytes of files, in archives at any depth, and in git's objects. */
final class MarkerSearch {

    private static final String ZIP_MAGIC = "PK\3\4";
    private static final String XZ_MAGIC = "\3757zXZ\0";

    private final Path top;
    private final Map<Secret, Set<String>> places = new EnumMap<>(Secret.class);

    MarkerSearch(Path top) {
        this.top = top;
    }

    Map<Secret, Set<String>> places() {
        return places;
    }

    MarkerSearch inFiles(String folder) throws IOException {
        Map<String, byte[]> files = CodeSources.contents(top.resolve(folder), path -> true);
        assertThat(files).as("the files in %s", folder).isNotEmpty();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            search(folder + "/" + file.getKey(), file.getValue());
        }
        return this;
    }

    /** Also reads the objects that no branch leads to, because a copy of the folder has them. */
    MarkerSearch inHistory(String repository) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder("git", "cat-file", "--batch-all-objects", "--batch")
                .directory(top.resolve(repository).toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        Process git = command.start();
        try (InputStream objects = git.getInputStream()) {
            // Each object is a line "ID TYPE SIZE", its bytes, and a line end.
            for (String line = readLine(objects); !line.isEmpty(); line = readLine(objects)) {
                String[] header = line.split(" ");
                search("git " + header[1], objects.readNBytes(Integer.parseInt(header[2])));
                readLine(objects);
            }
        }
        assertThat(git.waitFor()).as("the exit code of git").isZero();
        return this;
    }

    private void search(String place, byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        Secret.MARKER
                .matcher(place + "\n" + text)
                .results()
                .map(found -> Secret.values()[Integer.parseInt(found.group(1))])
                .forEach(secret -> places.computeIfAbsent(secret, first -> new LinkedHashSet<>())
                        .add(place));
        if (text.startsWith(XZ_MAGIC)) {
            try (InputStream xz = new XZInputStream(new ByteArrayInputStream(content))) {
                search(place, xz.readAllBytes());
            }
        } else if (text.startsWith(ZIP_MAGIC)) {
            try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(content))) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    search(place + "!" + entry.getName(), zip.readAllBytes());
                }
            }
        }
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n' && next != -1; next = in.read()) {
            line.append((char) next);
        }
        return line.toString();
    }
}
