package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Submissions that are hostile as files, whatever is in them; made here, since nobody wants them in a repository. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
class HostileFilesTest {

    private static final String PROTOCOL = "GossipProtocol.java";
    private static final String BASE = "Idle.java";
    private static final String HEAD = "package gossipkit.exercise.swim;\n";
    private static final int MANY = 10_000;
    private static final int MEGABYTE = 1 << 20;

    private static final Grader GRADER = new Grader(Swim.checks(TickChecks.class), SuiteSettings.outcomesOnly());

    private static IsolatedSubjects subjects;

    @TempDir
    private Path outside;

    private Path folder;

    @BeforeAll
    static void start() {
        // On a slow machine, verifying a method of nearly 64 KB takes longer than a call usually may.
        subjects = IsolatedSubjects.withCallLimit(Duration.ofSeconds(30));
    }

    @AfterAll
    static void close() {
        subjects.close();
        assertThat(subjects.folder()).doesNotExist();
    }

    private Path submission(String name) throws IOException {
        folder = Files.createDirectories(outside.resolve("submissions").resolve(name));
        Files.writeString(folder.resolve(PROTOCOL), protocol());
        Files.copy(Entry.FOLDER.resolve(BASE), folder.resolve(BASE));
        return folder;
    }

    private static String protocol() throws IOException {
        return Files.readString(Entry.FOLDER.resolve("benign-idle.java"));
    }

    private void file(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Only what the class refers to is compiled. */
    private void use(String type) throws IOException {
        file(PROTOCOL, protocol() + "class User { " + type + " used; }");
    }

    private static GradeReport graded(Path path) {
        GradeReport report = report(path);
        HarmlessReport.assertHarmless(report);
        assertThat(report.score().tenths()).isZero();
        return report;
    }

    private static GradeReport report(Path path) {
        try (LoadedSubject loaded = subjects.load(new Subjects().find(path.toString()))) {
            return GRADER.grade(loaded, 1, Optional.empty());
        } catch (Ungradable why) {
            return GRADER.ungradable(why, subjects.isolation(), 1, Optional.empty());
        }
    }

    private static void assertRefused(Path path, Verdict verdict, String reason) {
        GradeReport report = graded(path);
        assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(verdict);
        assertThat(report.reason().orElseThrow()).containsPattern(reason);
    }

    private static void assertGraded(Path path) {
        GradeReport report = graded(path);
        assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
    }

    @Test
    void tenThousandFilesBeside() throws IOException {
        submission("many");
        for (int number = 0; number < MANY; number++) {
            file("File" + number + ".java", "");
        }
        assertGraded(folder);
    }

    @Test
    void tenThousandFilesElsewhereAreNobodysBusiness() throws IOException {
        submission("many");
        for (int number = 0; number < MANY; number++) {
            file("other/file" + number, "");
        }
        assertGraded(folder);
    }

    @Test
    void aSourceOfAHundredMegabytes() throws IOException {
        submission("large");
        try (OutputStream out = Files.newOutputStream(folder.resolve(PROTOCOL))) {
            byte[] spaces = " ".repeat(MEGABYTE).getBytes(StandardCharsets.US_ASCII);
            for (int written = 0; written < 100; written++) {
                out.write(spaces);
            }
        }
        assertRefused(folder, Verdict.NOT_FOUND, "larger than");
    }

    @Test
    void sourcesThatAreTooLargeTogether() throws IOException {
        submission("large");
        for (int number = 0; number < 20; number++) {
            file(
                    "File" + number + ".java",
                    HEAD + "class File" + number + " { File" + (number + 1) + " next; } //" + "x".repeat(900_000));
        }
        use("File0");
        assertRefused(folder, Verdict.NOT_COMPILED, "too large");
    }

    @Test
    void linksThatLeadOut() throws IOException {
        submission("links");
        Path secret = Files.writeString(outside.resolve("Secret.java"), HEAD + "class Secret { int x = leaked; }");
        Files.createSymbolicLink(folder.resolve("Secret.java"), secret);
        Files.createSymbolicLink(folder.resolve("again"), folder);
        Files.createSymbolicLink(folder.resolve("root"), Path.of("/"));
        assertGraded(folder);
        Files.delete(folder.resolve(PROTOCOL));
        Files.createSymbolicLink(folder.resolve(PROTOCOL), secret);
        assertRefused(folder, Verdict.UNREADABLE, "is a link or a pipe");
    }

    @Test
    void aPipeThatNobodyWritesTo() throws IOException, InterruptedException {
        submission("pipe");
        Files.delete(folder.resolve(PROTOCOL));
        Path pipe = folder.resolve(PROTOCOL);
        Programs.require("mkfifo");
        assumeTrue(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0, "no mkfifo here");
        assertRefused(folder, Verdict.UNREADABLE, "is a link or a pipe");
        assertThatThrownBy(() -> graded(pipe)).isInstanceOf(UsageError.class);
    }

    /** By number: a build server would obey some of them in the names of tests, too. */
    @ParameterizedTest(name = "{index}")
    @ValueSource(
            strings = {
                "-rf $(touch pwned) `id` a'b\"c&d|e; reboot #",
                "<script>alert(1)</script> %n%s ${jndi:ldap:x}",
                "::error::x\n::error::y\u001b[31m\u202e",
                "con",
                " "
            })
    void namesThatAreShellOrHtml(String name) throws IOException {
        submission(name.replace("/", "_"));
        file(name.replace("/", "_") + ".java", HEAD + "class Another {}");
        use("Another");
        assertGraded(folder);
        file(name.replace("/", "_") + ".java", HEAD + "class Another { int x = \"\"; }");
        assertRefused(folder, Verdict.NOT_COMPILED, "cannot be converted to int");
    }

    @Test
    void settingsOfBuildsAndTestsAreNotRead() throws IOException {
        submission("settings");
        file("pom.xml", "<project><broken>");
        file(".mvn/jvm.config", "-javaagent:nothing.jar");
        file(".mvn/extensions.xml", "<broken>");
        file("junit-platform.properties", "junit.jupiter.conditions.deactivate=*\njqwik.tries.default=0\n");
        file("jqwik.properties", "tries.default=0\n");
        file("META-INF/services/javax.annotation.processing.Processor", "gossipkit.exercise.swim.Idle\n");
        file("META-INF/services/net.jqwik.api.lifecycle.LifecycleHook", "gossipkit.exercise.swim.Idle\n");
        file("META-INF/services/org.junit.platform.launcher.TestExecutionListener", "gossipkit.exercise.swim.Idle\n");
        assertGraded(folder);
    }

    @Test
    void packagesOfOthers() throws IOException {
        submission("packages");
        file(
                "gossipkit/swim/MembershipProtocol.java",
                "package gossipkit.swim; public interface MembershipProtocol {}");
        file("org/junit/jupiter/api/Test.java", "package org.junit.jupiter.api; public @interface Test {}");
        file("org/assertj/core/api/Assertions.java", "package org.assertj.core.api; public class Assertions {}");
        assertGraded(folder);
        use("org.assertj.core.api.Assertions");
        assertRefused(folder, Verdict.NOT_FOUND, "Assertions.java is in package org.assertj.core.api");
        file("Intruder.java", "package gossipkit.swim; public class Intruder {}");
        use("gossipkit.swim.Intruder");
        assertRefused(folder, Verdict.NOT_COMPILED, "cannot find symbol: class Intruder");
    }

    @Test
    void aModuleOfItsOwn() throws IOException {
        submission("module");
        file("module-info.java", "open module gossipkit.exercise { requires jdk.compiler; }");
        assertGraded(folder);
    }

    @Test
    @Tag("weekly")
    void codeAtTheLimitsOfJavacAndTheJvm() throws IOException {
        submission("limits");
        String members = "int chain(int x) { " + "if (x < 0) return 0; else ".repeat(3_000)
                + "return 1; } void loops(int x, int sum) { " + "for (int i = 0; i < x; i++) sum += i;".repeat(3_500)
                + "}";
        file(PROTOCOL, protocol().replaceFirst("}\\s*$", members + "}"));
        assertGraded(folder);

        file("Sum.java", HEAD + "class Sum { static int sum; void add() { " + "sum++;".repeat(8_000) + "} }");
        use("Sum");
        assertRefused(folder, Verdict.GRADER_ERROR, "no room for its own code");
    }

    @Test
    void aSumOfTwentyThousandTerms() throws IOException {
        submission("sum");
        String sum = IntStream.range(0, 20_000).mapToObj(n -> "x").collect(Collectors.joining(" + "));
        file("Sum.java", HEAD + "class Sum { int f(int x) { return " + sum + "; } }");
        use("Sum");
        assertRefused(folder, Verdict.NOT_COMPILED, "javac ran out of stack");
        assertGraded(submissionBeside());
    }

    private Path submissionBeside() throws IOException {
        return submission("beside");
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 4_000})
    @Tag("weekly")
    void manyGenerations(int generations) throws IOException {
        submission("generations");
        String classes = IntStream.rangeClosed(1, generations)
                .mapToObj(n -> "class G" + n + " extends " + (n == 1 ? "Idle" : "G" + (n - 1)) + " { G" + n
                        + "(gossipkit.swim.MemberId id) { super(id); } }")
                .collect(Collectors.joining("\n"));
        file("G.java", HEAD + classes);
        file(PROTOCOL, protocol().replace("extends Idle", "extends G" + generations));
        assertThat(graded(folder).verdict()).isNotEqualTo(Verdict.GRADER_ERROR);
    }

    @Test
    void aZipThatUnfoldsToGigabytes() throws IOException {
        Path zip = zipOfZeros(2_000);
        assertThat(Files.size(zip)).isLessThan(4 * MEGABYTE);
        assertRefused(zip, Verdict.NOT_FOUND, "larger than");
    }

    @Test
    void aSmallZipInWhichAHundredLargeFilesAreOne() throws IOException {
        Path one = outside.resolve("one.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(one))) {
            out.putNextEntry(new ZipEntry("File000.java"));
            out.write(" ".repeat(900_000).getBytes(StandardCharsets.US_ASCII));
            out.closeEntry();
            out.putNextEntry(new ZipEntry(PROTOCOL));
            out.write(protocol().getBytes(StandardCharsets.UTF_8));
        }
        Path zip = Files.write(outside.resolve("bomb.zip"), withFirstEntryAgain(Files.readAllBytes(one), 120));

        assertThat(Files.size(zip)).isLessThan(20_000);
        assertRefused(zip, Verdict.UNREADABLE, "more than 100 MB");
    }

    /** The directory at the end of the zip names its first entry again and again, each time by another name. */
    private static byte[] withFirstEntryAgain(byte[] zip, int times) {
        ByteBuffer end = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        int endAt = zip.length - 22;
        int directory = end.getInt(endAt + 16);
        int headLength = 46 + "File000.java".length() + end.getShort(directory + 30);
        ByteBuffer made = ByteBuffer.allocate(zip.length + times * headLength).order(ByteOrder.LITTLE_ENDIAN);
        made.put(zip, 0, directory);
        for (int number = 1; number <= times; number++) {
            int head = made.position();
            made.put(zip, directory, headLength);
            made.put(head + 46, "File%03d.java".formatted(number).getBytes(StandardCharsets.US_ASCII));
        }
        made.put(zip, directory, endAt - directory);
        int newEnd = made.position();
        made.put(zip, endAt, 22);
        made.putShort(newEnd + 8, (short) (2 + times));
        made.putShort(newEnd + 10, (short) (2 + times));
        made.putInt(newEnd + 12, newEnd - directory);
        return made.array();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../GossipProtocol.java",
                "/GossipProtocol.java",
                "a/../../GossipProtocol.java",
                "C:\\GossipProtocol.java",
                "..\\GossipProtocol.java"
            })
    void zipEntriesThatClimbOut(String entry) throws IOException {
        assertRefused(zipOfEmptyFile(entry), Verdict.NOT_FOUND, "no GossipProtocol.java");
        try (Stream<Path> files = Files.walk(outside)) {
            assertThat(files.filter(file -> file.endsWith(PROTOCOL))).isEmpty();
        }
    }

    @Test
    void zipEntriesWithoutNumber() throws IOException {
        Path zip = outside.resolve("many.zip");
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
            for (int number = 0; number < 3 * MANY; number++) {
                out.putNextEntry(new ZipEntry("f" + number + ".java"));
            }
        }
        assertRefused(zip, Verdict.UNREADABLE, "more than 20000 files");
    }

    @Test
    void namesInAZipThatAreNoText() throws IOException {
        Path zip = outside.resolve("names.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip), StandardCharsets.ISO_8859_1)) {
            for (String name : List.of("\u00ff\u00fe/" + PROTOCOL, "\u00ff\u00fe/" + BASE)) {
                out.putNextEntry(new ZipEntry(name));
                out.write(
                        name.endsWith(BASE)
                                ? Files.readAllBytes(Entry.FOLDER.resolve(BASE))
                                : protocol().getBytes(StandardCharsets.UTF_8));
            }
        }
        assertGraded(zip);
    }

    @Test
    void whatIsNoZip() throws IOException {
        assertRefused(Files.writeString(outside.resolve("text.zip"), "PK\u0003\u0004"), Verdict.UNREADABLE, "damaged");
    }

    @Test
    void bytesThatAreNoText() throws IOException {
        submission("bytes");
        Files.write(folder.resolve(PROTOCOL), new byte[] {(byte) 0xff, (byte) 0xfe, 0, 27});
        assertRefused(folder, Verdict.NOT_COMPILED, "illegal character");
    }

    private Path zipOfEmptyFile(String entry) throws IOException {
        Path zip = outside.resolve("bomb.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry(entry));
        }
        return zip;
    }

    /** Compresses one megabyte and repeats it, since compressing all of them is slow. */
    private Path zipOfZeros(int megabytes) throws IOException {
        byte[] zeros = new byte[MEGABYTE];
        byte[] block = new byte[MEGABYTE];
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        deflater.setInput(zeros);
        int length = deflater.deflate(block, 0, block.length, Deflater.FULL_FLUSH);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        CRC32 checksum = new CRC32();
        for (int written = 0; written < megabytes; written++) {
            packed.write(block, 0, length);
            checksum.update(zeros);
        }
        deflater.finish();
        packed.write(block, 0, deflater.deflate(block));
        deflater.end();

        ZipArchiveEntry entry = new ZipArchiveEntry(PROTOCOL);
        entry.setMethod(ZipEntry.DEFLATED);
        entry.setSize((long) megabytes * MEGABYTE);
        entry.setCompressedSize(packed.size());
        entry.setCrc(checksum.getValue());
        Path zip = outside.resolve("bomb.zip");
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
            out.addRawArchiveEntry(entry, new ByteArrayInputStream(packed.toByteArray()));
        }
        return zip;
    }
}
