package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.files.CheckFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lab whose reference uses files. */
@Tag("ci")
class CheckFilesTest {

    private static final String READ = "return Files.readString(file.toPath());";
    private static final String WRITE = "Files.writeString(Path.of(name), text);";
    private static final String WORK = """
            class Work {
                static String read(File file) throws Exception { %s }
                static void write(String name, String text) throws Exception { %s }
            }
            """;

    private static final String JUPITER = """
            @TestMethodOrder(MethodOrderer.MethodName.class) class WorkTest {
                @TempDir static Path shared;
                @TempDir File own;
                @ParameterizedTest @CsvFileSource(files = "data/cases.csv") void reads(File file, String text) throws Exception {
                    assertThat(Work.read(file)).isEqualTo(text);
                    assertThat(Work.read(new File(getClass().getResource("/a b.txt").toURI()))).isEqualTo("resource");
                    assertThat(new File(".").list()).containsExactly("data", "res");
                }
                @Test void writes(@TempDir Path folder) throws Exception {
                    for (File file : List.of(new File("new.txt"), new File(own, "a"), shared.resolve("a").toFile(), folder.resolve("a").toFile())) {
                        assertThat(file).doesNotExist();
                        Work.write(file.getPath(), "thé");
                        assertThat(file).usingCharset("UTF-8").hasContent("thé");
                    }
                    Work.write("data/word.txt", "x");
                    assertThat(Path.of("data/word.txt")).hasContent("x");
                }
            }
            """;

    private static final String HIDDEN = """
            import org.junit.Test; import org.junit.Rule; import org.junit.rules.TemporaryFolder;
            public class OldTest {
                @Rule public TemporaryFolder folder = TemporaryFolder.builder().assureDeletion().build();
                @Test public void copies() throws Exception {
                    File copy = new File(folder.newFolder("a", "b"), folder.newFile().getName());
                    Work.write(copy.getAbsolutePath(), Work.read(new File("secret/word.txt")));
                    org.junit.Assert.assertEquals("private", Work.read(copy));
                }
            }
            """;

    private static EffectsLab lab;
    private static Path outside;

    @BeforeAll
    static void buildTheLab(@TempDir Path folder) throws IOException {
        outside = Files.writeString(folder.resolve("outside.txt"), "untouched");
        lab = new EffectsLab(
                folder,
                Map.of(
                        "Work.java",
                        WORK.formatted(READ, WRITE),
                        "WorkTest.java",
                        JUPITER,
                        "data/cases.csv",
                        "data/word.txt,café",
                        "data/word.txt",
                        "café",
                        "res/a b.txt",
                        "resource",
                        "secret/OldTest.java",
                        HIDDEN,
                        "secret/word.txt",
                        "private"));
    }

    @AfterAll
    static void close() {
        lab.close();
    }

    private static String failuresAfter(String statements) throws Ungradable {
        String out = '"' + outside.toString().replace('\\', '/') + '"';
        return lab.failures(WORK.formatted(statements.replace("OUTSIDE", out) + READ, WRITE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new Scanner(file).next()                                  | new PrintWriter(name).append(text).close()
            new Scanner(file, "UTF-8").next()                         | new PrintStream(new File(name), "UTF-8").print(text)
            new BufferedReader(new FileReader("" + file)).readLine()  | new FileWriter(name, false).append(text).close()
            new String(new FileInputStream(file).readAllBytes(), "UTF-8") | new FileOutputStream(name) {}.write(text.getBytes("UTF-8"))
            Files.readString(Optional.of("" + file).map(File::new).map(File::toPath).get()) | new Formatter(name).format(text).close()
            Files.lines(Paths.get(System.getProperty("user.dir")).resolve("" + file)).findAny().get() | var f = new RandomAccessFile(name, "rw"); f.writeLong(1); f.seek(0); f.write(text.getBytes("UTF-8")); f.setLength(f.getFilePointer())
            Files.readString(Path.of(file.toURI())) | Files.writeString(Files.createTempFile("a", null), text).toFile().renameTo(new File(name))
            """)
    void eachRunReadsAndWritesFreshFilesInAnySpelling(String read, String write) throws Ungradable {
        assertThat(lab.failures(WORK.formatted("return " + read + ";", write + ";")))
                .isEmpty();
    }

    @Test
    void aSubmissionFindsResourcesButNoClasses() throws Ungradable {
        assertThat(failuresAfter("""
                assert Work.class.getResourceAsStream("a b.txt").read() == 'r';
                assert Thread.currentThread().getContextClassLoader().getResource("a b.txt").openStream().read() == 'r';
                assert Work.class.getClassLoader().getResource("org/junit/Test.class") == null;
                assert Work.class.getResource("/../project/data/word.txt") == null;
                """)).isEmpty();
    }

    @Test
    void aVisibleCheckHasNoPrivateFileAndNamesNoPathOfTheMachine() throws Ungradable {
        assertThat(failuresAfter("new FileReader(new File(\"secret/word.txt\").getAbsoluteFile());"))
                .startsWith("work.reads CRASHED")
                .contains("FileNotFoundException: /project/secret/word.txt (No such file or directory)")
                .hasLineCount(1);
    }

    @Test
    void aPathThatLeavesTheFolderReachesNothingOfTheMachine() throws Ungradable {
        assertThat(failuresAfter("""
                for (String name : List.of(OUTSIDE, "../".repeat(20) + OUTSIDE)) {
                    Path link = Files.createSymbolicLink(Files.createTempDirectory("").resolve("link"), Path.of(name));
                    assert !Files.exists(link) && !Files.exists(file.toPath().resolveSibling(name));
                    assert !new File(name).delete() && !new File(name) {}.setReadOnly() && new File(name).getTotalSpace() == 0;
                }
                File other = new File(OUTSIDE);
                other.getParentFile().mkdirs();
                new FileWriter(other).append("changed").close();
                assert other.delete();
                """)).isEmpty();
        assertThat(outside).hasContent("untouched");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new File(OUTSIDE).toURI().toURL().openStream();",
                "new java.net.URL(\"file:\" + OUTSIDE).openStream();",
                "new Formatter(new File(OUTSIDE), \"UTF-8\", Locale.ROOT);",
                "new java.util.zip.ZipFile(OUTSIDE);",
                "file.toPath().getFileSystem().provider();",
                "class Own extends File { Own() { super(\"\"); listRoots(); } } new Own();",
                "Work.class.getClassLoader().loadClass(\"OldTest\");",
                "new Thread().start();"
            })
    void otherWaysOutStayForbidden(String statement) throws Ungradable {
        assertThat(failuresAfter(statement)).startsWith("Work.java:2: ").contains("lists what your class may use");
        assertThat(outside).hasContent("untouched");
    }

    @Test
    void writingEndsAtTheSizeLimit() throws Ungradable {
        assertThat(failuresAfter("""
                        try (var out = new FileOutputStream("/tmp/big")) { for (int i = 1; i < %d; i++) out.write(new byte[1 << 20]);
                            out.write(new byte[1 << 20]); }
                        """.formatted(CheckFiles.MEGABYTES_MAX)))
                .contains("IOException: out of disk space (Work.java:3)")
                .doesNotContain("Work.java:2");
    }
}
