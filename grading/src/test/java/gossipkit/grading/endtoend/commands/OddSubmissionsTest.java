package gossipkit.grading.endtoend.commands;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.submission.Archives;
import gossipkit.grading.core.submission.Sources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A class as it really hands in: what can be graded is, and everybody else is told what to do. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
class OddSubmissionsTest {

    private static final String FILE = "GossipProtocol.java";
    private static final String TEXT = Sources.doNothing().replace("/** Answers", "/** Träge: answers");
    private static final byte[] BYTES = TEXT.getBytes(StandardCharsets.UTF_8);
    private static final String NO_ARCHIVE = " is not a zip, jar, 7z or tar archive: hand in a zip";

    @TempDir
    private Path folder;

    private Path submissions;

    @BeforeEach
    void makeAFolder() throws IOException {
        submissions = Files.createDirectory(folder.resolve("homework"));
    }

    @Test
    @Tag("weekly")
    void whatCanBeGradedIsAndAllOthersAreToldWhatToDo() throws Exception {
        handInWhatCanBeGraded();
        handInWhatCannot();

        // What can be graded holds the same text in many forms, and two more differ in their package line.
        assertThat(batch())
                .contains("31 submissions: 19 graded, 4 NOT_FOUND, 7 UNREADABLE, 1 AMBIGUOUS", "graded now: 3;");

        Map<String, String> reasons = reasons();
        reasons.values().removeIf("GRADED"::equals);
        assertThat(reasons)
                .containsExactlyInAnyOrderEntriesOf(Map.ofEntries(
                        entry("package", FILE + " is in package swim, not gossipkit.exercise.swim"),
                        entry(
                                "twice",
                                "twice has different versions of the class GossipProtocol: a/" + FILE + ", b/" + FILE
                                        + "; keep only the one that is to be graded"),
                        entry("nothing.zip", "no " + FILE + " in nothing.zip: hand in the file of that name"),
                        entry("zero.zip", "zero.zip is empty: pack your sources again"),
                        entry("zero.java", "zero.java is empty: hand in your class"),
                        entry("essay.pdf", "essay.pdf is neither a folder, nor a zip or .tar.gz, nor a .java file"),
                        entry("essay.zip", "essay.zip" + NO_ARCHIVE),
                        entry("secret.zip", "secret.zip has a password: hand in a zip without one"),
                        entry("alice.rar", "alice.rar" + NO_ARCHIVE),
                        entry("bob", "bob.7z in bob" + NO_ARCHIVE),
                        entry("broken.tgz", "broken.tgz is damaged: pack your sources again"),
                        entry("link", "link is a link: replace it with the real file or folder")));
    }

    private void handInWhatCanBeGraded() throws IOException {
        write("default/" + FILE, TEXT.replace("package gossipkit.exercise.swim;", ""));
        for (String name : List.of("Müller, Jörg", "=SUM(A1)", "O'Brien \"Bob\"", "-rf", "a b", "山田太郎")) {
            write(name + "/" + FILE, TEXT);
        }
        for (String encoding : List.of("ISO-8859-1", "windows-1252", "UTF-16", "x-UTF-16LE-BOM")) {
            write(encoding + "/" + FILE, TEXT.getBytes(Charset.forName(encoding)));
        }
        write("mark/" + FILE, "\ufeff" + TEXT);
        write("crlf.java", TEXT.replace("\n", "\r\n"));
        write("eclipse/.project", "<projectDescription/>");
        write("eclipse/src/gossipkit/exercise/swim/" + FILE, TEXT);
        write("eclipse/bin/gossipkit/exercise/swim/GossipProtocol.class", "");
        write("mac.zip", Archives.zip(Map.of("a/" + FILE, BYTES, "__MACOSX/a/" + FILE, BYTES, "a/.DS_Store", BYTES)));
        write("nested.zip", Archives.zip(Map.of("a/b.zip", Archives.zip(Map.of(FILE, BYTES)))));
        write("moodle_123_file_/alice.zip", Archives.zip(Map.of("swim/" + FILE, BYTES)));
        write("alice.tar.gz", Archives.gzip(Archives.tar(Map.of("swim/" + FILE, BYTES))));
        write("alice.tgz", Archives.gzip(Archives.tar(Map.of("./" + FILE, BYTES))));
    }

    private void handInWhatCannot() throws IOException {
        write("package/" + FILE, TEXT.replace("package gossipkit.exercise.swim;", "package swim;"));

        write("twice/a/" + FILE, TEXT);
        write("twice/b/" + FILE, TEXT.replace("return 0;", "return 1;"));
        write("nothing.zip", Archives.zip(Map.of()));
        write("zero.zip", "");
        write("zero.java", "");
        write("essay.pdf", "%PDF-1.7");
        write("essay.zip", "%PDF-1.7");
        write("secret.zip", Archives.withPassword(Archives.zip(Map.of(FILE, BYTES))));
        write("alice.rar", "Rar!");
        write("bob/bob.7z", "7z");
        write("broken.tgz", Arrays.copyOf(Archives.gzip(Archives.tar(Map.of(FILE, BYTES))), 200));
        Files.createSymbolicLink(submissions.resolve("link"), submissions.resolve("twice"));
    }

    private void write(String path, String text) throws IOException {
        write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(String path, byte[] bytes) throws IOException {
        Path file = submissions.resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    private String batch() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute("batch", submissions.toString(), "--no-mutants", "--jobs", "1", "--isolation", "none");
        assertThat(status).as(err.toString()).isZero();
        return out.toString();
    }

    /** By submission; the verdict where there is no reason. */
    private Map<String, String> reasons() throws IOException {
        Map<String, String> reasons = new TreeMap<>();
        try (Stream<Path> reports = Files.list(folder.resolve("homework-grades/reports"))) {
            for (Path report : reports.toList()) {
                JsonNode grade = JsonMapper.builder()
                        .build()
                        .readTree(report.resolve("report.json").toFile());
                reasons.put(
                        grade.path("subject").asString(),
                        grade.path("reason").asString(grade.path("verdict").asString()));
            }
        }
        return reasons;
    }
}
