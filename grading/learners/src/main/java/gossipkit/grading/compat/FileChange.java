package gossipkit.grading.compat;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The change that {@code kit upgrade} makes to one file: a move, new content, or both.
 *
 * @param to the same as {@code from} if the file stays
 * @param charset turns the file's bytes into text and back without loss
 */
record FileChange(Path from, Path to, Charset charset, String before, String after) {

    private static final Pattern QUIZ_ANSWER = Pattern.compile("(?m)^[^#\\n]*[A-Za-z]");
    private static final int LINE_CHARS_MAX = 200;

    /** @return empty if the file needs no change */
    static Optional<FileChange> of(Path file) throws IOException {
        Path to = LegacyLocation.newPlaceOf(file).orElse(file);
        boolean java = file.toString().endsWith(".java");
        boolean diff = file.toString().endsWith(".diff");
        if (to.equals(file) && !java && !diff) {
            return Optional.empty();
        }
        byte[] bytes = Files.readAllBytes(file);
        Charset charset = charsetOf(bytes);
        String before = new String(bytes, charset);
        String after =
                java ? LegacySourceRewriter.upgraded(before) : diff ? LegacySourceRewriter.renamed(before) : before;
        return Optional.of(new FileChange(file, to, charset, before, after))
                .filter(change -> change.moves() || !after.equals(before));
    }

    /** UTF-16 if there is its byte order mark. Else Latin-1, which keeps all bytes: only ASCII text changes. */
    private static Charset charsetOf(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(2, bytes.length), StandardCharsets.ISO_8859_1);
        if (start.equals("\u00ff\u00fe")) {
            return StandardCharsets.UTF_16LE;
        }
        return start.equals("\u00fe\u00ff") ? StandardCharsets.UTF_16BE : StandardCharsets.ISO_8859_1;
    }

    boolean moves() {
        return !from.equals(to);
    }

    /** Whether the move would replace a file with other content. An answer sheet without answers may be replaced. */
    boolean collides() throws IOException {
        if (!moves() || Files.notExists(to)) {
            return false;
        }
        String there = new String(Files.readAllBytes(to), charset);
        return !there.equals(after)
                && !(to.endsWith("quiz.txt") && !QUIZ_ANSWER.matcher(there).find());
    }

    /** The new file is complete before the old one is deleted. */
    void apply() throws IOException {
        new OutputFolder(to.getParent())
                .write(to.getFileName().toString(), file -> Files.write(file, after.getBytes(charset)));
        if (moves()) {
            Files.delete(from);
            try {
                Files.delete(from.getParent());
            } catch (DirectoryNotEmptyException stillInUse) {
                // The folder is deleted only when its last file has moved.
            }
        }
    }

    /** The removed lines and then the added lines, each with its diff sign. */
    List<String> lines() {
        return Stream.concat(onlyIn(before, after, "- "), onlyIn(after, before, "+ "))
                .toList();
    }

    private Stream<String> onlyIn(String text, String other, String sign) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        other.lines().forEach(lines::remove);
        return lines.stream()
                .map(line -> sign + Harmless.line(decodedForDisplay(line).strip(), LINE_CHARS_MAX));
    }

    private String decodedForDisplay(String line) {
        return charset.equals(StandardCharsets.ISO_8859_1)
                ? new String(line.getBytes(charset), StandardCharsets.UTF_8)
                : line;
    }
}
