package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.PathOrder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * The files of a handout while it is put together, by their paths with {@code /} between the parts.
 *
 * @param ofKit the kit's files, which are adapted to the course and searched for secrets
 * @param ofTeachers the files of imported projects, which are copied unchanged and override the kit's
 */
record HandoutFiles(SortedMap<String, byte[]> ofKit, SortedMap<String, byte[]> ofTeachers) {

    void addAll(Path root, Path folder) throws IOException {
        for (Path file : PortableFiles.in(folder).values()) {
            add(root, file);
        }
    }

    /** Adds a file by its path from the root. Markdown files pass through {@link Cuts}. */
    void add(Path root, Path file) throws IOException {
        String path = PathOrder.withSlashes(root.relativize(file));
        byte[] content = PortableFiles.read(file);
        if (path.endsWith(".md")) {
            add(path, Cuts.cut(path, new String(content, StandardCharsets.UTF_8)));
        } else {
            ofKit.put(path, content);
        }
    }

    void add(String path, String text) {
        ofKit.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    String text(String path) {
        return new String(ofKit.get(path), StandardCharsets.UTF_8);
    }

    void replace(String path, String placeholder, String value) {
        add(path, text(path).replace(placeholder, value));
    }
}
