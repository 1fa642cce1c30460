package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.apache.commons.lang3.ArrayUtils;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.TreeFormatter;

/** A learner's repository on the server. Its commits are made without a work tree, and its refs may have any name. */
final class Origin {

    private final Path folder;
    private final SortedMap<String, String> refs = new TreeMap<>();

    Origin(Path folder) throws IOException {
        this.folder = folder;
        new LocalRepository(folder).create(Optional.empty());
    }

    /** Runs git without the user's settings, and returns its output. */
    static String git(Path folder, String... arguments) throws IOException {
        Program git = new Program(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .in(folder)
                .mergingErrors();
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        Program.Result result = git.run();
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    Path folder() {
        return folder;
    }

    /** Adds a commit to main, whose only file is {@code work.txt}. */
    String push(String content) throws IOException {
        String commit = commit(content, Optional.ofNullable(refs.get("refs/heads/main")), "work");
        set(Map.of("refs/heads/main", commit));
        return commit;
    }

    /** Replaces the history of main. */
    String forcePush(String content, String message) throws IOException {
        String commit = commit(content, Optional.empty(), message);
        set(Map.of("refs/heads/main", commit));
        return commit;
    }

    String commit(String content, Optional<String> parent, String message) throws IOException {
        TreeFormatter tree = new TreeFormatter();
        tree.append("work.txt", FileMode.REGULAR_FILE, ObjectId.fromString(object("blob", content)));
        String person = "A <a@example.org> 1700000000 +0000\n";
        return object(
                "commit",
                "tree " + object("tree", tree.toByteArray()) + "\n"
                        + parent.map(id -> "parent " + id + "\n").orElse("") + "author " + person + "committer "
                        + person + "\n" + message + "\n");
    }

    String object(String type, String content) throws IOException {
        return object(type, content.getBytes(StandardCharsets.UTF_8));
    }

    private String object(String type, byte[] content) throws IOException {
        byte[] header = (type + " " + content.length + "\0").getBytes(StandardCharsets.US_ASCII);
        byte[] object = ArrayUtils.addAll(header, content);
        String id =
                ObjectId.fromRaw(Constants.newMessageDigest().digest(object)).name();
        Files.createDirectories(fileOf(id).getParent());
        try (OutputStream out = new DeflaterOutputStream(Files.newOutputStream(fileOf(id)))) {
            out.write(object);
        }
        return id;
    }

    Path fileOf(String id) {
        return folder.resolve("objects", id.substring(0, 2), id.substring(2));
    }

    void set(Map<String, String> changed) throws IOException {
        refs.putAll(changed);
        Files.writeString(
                folder.resolve("packed-refs"),
                refs.entrySet().stream()
                        .map(ref -> ref.getValue() + " " + ref.getKey() + "\n")
                        .collect(Collectors.joining()));
    }

    void delete(String ref) throws IOException {
        refs.remove(ref);
        set(Map.of());
    }
}
