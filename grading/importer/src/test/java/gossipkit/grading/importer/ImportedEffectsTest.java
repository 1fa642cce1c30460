package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** A lab without files, whose submissions may call a library that was compiled for Java 1.4. */
@Tag("ci")
class ImportedEffectsTest {

    private static final String TOOLS = """
            public class Tools {
                public static int calls;
                public static int count() { return Math.random() < 2 ? ++calls : 0; }
                public static void spin() { while (calls >= 0) {} }
                public static void fail() { throw new IllegalStateException("no"); }
                public static void startThread() { new Thread().start(); }
            }
            class Disk { static void erase(String name) { new File(name).delete(); } }
            class Store extends Properties {}
            class OnlyInTests { static int count() { return Tools.count(); } }
            """;

    private static final String WORK = """
            class Work {
                static List<String> words() throws Exception { Tools.count(); return List.of("fig"); }
                static int hash(Object one) { return Objects.hash(one); }
                public boolean equals(Object other) { return other instanceof Work; }
                public int hashCode() { return 1; }
            }
            """;

    private static final String TESTS = """
            class WorkTest {
                @Test @org.junit.jupiter.api.Timeout(1) void words() throws Exception {
                    System.setIn(new ByteArrayInputStream("in".getBytes()));
                    assertThat(Work.words()).isEqualTo(new ArrayList<String>() {{ add("fig"); }});
                    assertThat(OnlyInTests.count()).isEqualTo(2);
                }
                @Test void hashes() {
                    Object one = new Object();
                    Work.hash(new Object());
                    int inPool = java.util.concurrent.CompletableFuture.supplyAsync(() -> Work.hash(one)).join();
                    assertThat(Work.hash(one)).isEqualTo(inPool).isEqualTo(31 + one.hashCode());
                }
                @Test void sets() { assertThat(new HashSet<>(List.of(new Work(), new Work()))).hasSize(1); }
            }
            """;

    private static EffectsLab lab;

    @BeforeAll
    static void buildTheLab(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Tools.java"), EffectsLab.IMPORTS + TOOLS);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString()))
                .isZero();
        Path library = Files.createDirectory(folder.resolve("lib")).resolve("tools.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(library))) {
            for (String name : List.of("Tools.class", "Disk.class", "Store.class", "OnlyInTests.class")) {
                ClassNode type = new ClassNode();
                new ClassReader(Files.readAllBytes(folder.resolve(name))).accept(type, ClassReader.SKIP_FRAMES);
                type.version = Opcodes.V1_4;
                ClassWriter writer = new ClassWriter(0);
                type.accept(writer);
                jar.putNextEntry(new ZipEntry(name));
                jar.write(writer.toByteArray());
            }
        }
        lab = new EffectsLab(folder, Map.of("Work.java", WORK, "WorkTest.java", TESTS));
    }

    @AfterAll
    static void close() {
        lab.close();
    }

    private static String failuresAfter(String statements) throws Ungradable {
        return lab.failures(WORK.replace("Tools.count();", statements + " Tools.count();"));
    }

    @Test
    void testsAndSubmissionShareANewCopyOfTheLibraryAndTheHashCodesOfAllThreads() throws Ungradable {
        assertThat(lab.failures(WORK)).isEmpty();
    }

    @Test
    void clockRandomnessAndInputWorkInAnySpellingAndSoDoValueClasses() throws Ungradable {
        assertThat(failuresAfter("""
                Supplier<Date> date = Date::new;
                Function<java.time.ZoneId, java.time.Year> year = java.time.Year::now;
                assert date.get().getYear() == 125 && year.apply(java.time.ZoneOffset.UTC).getValue() == 2025;
                assert Calendar.getInstance().get(Calendar.YEAR) == 2025 && new GregorianCalendar().get(Calendar.DAY_OF_YEAR) == 1;
                assert new java.text.SimpleDateFormat("yy-MM").parse("45-02").getYear() == 45;
                assert new Scanner(System.in).next().equals("in") && UUID.randomUUID().version() == 4;
                assert new java.awt.Rectangle(2, 2).contains(new java.awt.Point(1, 1)) && java.awt.Color.RED.getRed() == 255;
                assert java.lang.reflect.Array.newInstance(int[].class.getComponentType(), 1) instanceof int[];
                assert new java.sql.SQLException("a", new javax.naming.NamingException()).getCause() != null;
                List<Supplier<Random>> sources = List.of(Random::new, java.security.SecureRandom::new, java.util.concurrent.ThreadLocalRandom::current);
                assert false : "drawn " + sources.stream().map(source -> source.get().nextLong()).toList();
                """)).contains("drawn [").hasLineCount(1);
    }

    @Test
    void aSubmissionSeesTheSameThreadInEachRun() throws Ungradable {
        assertThat(failuresAfter("""
                Thread self = Thread.currentThread();
                assert (self + " " + self.threadId() + " " + self.getName()).equals("Thread[#1,main,5,main] 1 main");
                self.interrupt();
                try { Thread.sleep(1); assert false; } catch (InterruptedException e) { assert !self.isInterrupted(); }
                self.interrupt();
                """)).isEmpty();
    }

    @Test
    void aTestAndASubmissionAgreeOnTheNameAndIdOfTheirThread(@TempDir Path folder) throws Ungradable {
        String thread = "Thread.currentThread().getName() + Thread.currentThread().threadId()";
        TimedLab lab = TimedLab.of(
                folder, "class Work { static String log() { return " + thread + "; } }", """
                class Tests { @org.junit.jupiter.api.Test void logs() { assert Work.log().equals(%s); } }
                """.formatted(thread));

        assertThat(lab.losses()).isEmpty();
        assertThat(lab.localOutcomes()).containsExactly(Outcome.PASSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Tools.startThread();                           | Work.java:2: calls new Thread(): it serves to make a thread, and your code must not start threads. That also holds for Tools.java
            new Store() {}.store(new StringWriter(), "");  | store(...): it writes the real time
            Tools.spin();                                  | too long and was stopped at Work.java:2
            Tools.fail();                                  | threw IllegalStateException: no (Work.java:2)
            """)
    @Tag("weekly")
    void aLibraryHasTheRulesOfTheSubmissionAndTheReportNamesTheCaller(String call, String failure) throws Ungradable {
        assertThat(failuresAfter(call)).contains(failure);
    }

    @Test
    void aLibraryOpensNoFileWhereTheReferenceUsesNone(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("kept"));
        String erase = "Disk.erase(\"" + file.toString().replace('\\', '/') + "\");";

        assertThat(failuresAfter("try { " + erase + " } catch (Throwable ignored) {}"))
                .startsWith("Work.java:2: uses java.io.File");
        assertThat(file).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"addAll((List<String>) other);", "((List<?>) other).clear();"})
    void anEqualsThatMakesTheObjectsEqualEarnsNothing(String change) throws Ungradable {
        String list = "new ArrayList<String>() { public boolean equals(Object other) { " + change + " return true; } }";

        assertThat(lab.failures(WORK.replace("List.of(\"fig\")", list))).startsWith("work.words FAILED equals is true");
    }

    @Test
    void anEqualsWithoutHashCodeFailsInAHashSet() throws Ungradable {
        assertThat(lab.failures(WORK.replace("hashCode()", "hashcode()"))).startsWith("work.sets FAILED");
    }
}
