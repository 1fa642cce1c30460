package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/** Ares, the test library of Artemis, leaves its security manager in the JVM. Java 18 and later refuse to install one. */
@Tag("exhaustive")
@EnabledForJreRange(maxVersion = 17)
class AresTest {

    /** A stand-in: like Ares 1.11, it refuses files, streams and reflection to each stack with an untrusted class. */
    private static final String GUARD = """
            import java.util.List;
            @SuppressWarnings("removal")
            public class Guard extends SecurityManager {
                private final List<String> guarded = List.of("setIO", "accessDeclaredMembers");
                private final String[] trusted = ("Guard,java.,javax.,jdk.,sun.,com.sun.,org.junit.,org.apache.,"
                        + System.getProperty("ares.security.trustedpackages")).split(",");

                public static void install() { System.setSecurityManager(new Guard()); }

                @Override public void checkPermission(java.security.Permission permission) {
                    if (permission instanceof java.io.FilePermission || guarded.contains(permission.getName())) {
                        for (Class<?> caller : getClassContext()) {
                            if (caller == java.security.AccessController.class) return;
                            boolean known = false;
                            for (String prefix : trusted) known |= caller.getName().startsWith(prefix);
                            if (!known) throw new SecurityException(caller.getName());
                        }
                    }
                }
            }
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeTheCourse() throws IOException {
        write("course/course.yaml", "");
        write(
                "course/labs/post/project/Stamp.java",
                "class Stamp { static int price(int count) { return count * 3; } }");
        write("course/labs/post/starter/Stamp.java", "class Stamp {}");
        write("course/labs/post/project/StampTest.java", """
                class StampTest {
                    @org.junit.jupiter.api.Test void two() { Guard.install(); assert Stamp.price(2) == 6; }
                }
                """);
        write("course/labs/post/lab.yaml", """
                id: post
                title: Stamp
                passMark: 100
                exercise:
                  class: Stamp
                  imported: {files: {learner: [Stamp.java], tests: [StampTest.java]}}
                  items:
                    stamp: {class: StampTest, category: Core, points: 100}
                """);
        writeLibrary(
                Files.createDirectory(folder.resolve("course/labs/post/lib")).resolve("guard.jar"));
    }

    @Test
    void aGradeInsideTheGraderStillWritesItsReport() throws Exception {
        assertThat(new WorkingFolder(folder).kit(0, "grade solution:post --course course --out grade"))
                .contains("score 100.0 of 100");
        assertThat(folder.resolve("grade/report.html")).isNotEmptyFile();
    }

    @Test
    void pitStillJudgesEveryMutant() throws Exception {
        new WorkingFolder(folder).kit(0, "report --lab post --with-pit --course course --out report");

        assertThat(folder.resolve("report/report.md")).content().contains("PIT in total: 2 / 2");
    }

    private static void writeLibrary(Path library) throws IOException {
        Path source = Files.writeString(folder.resolve("Guard.java"), GUARD);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString()))
                .isZero();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(library))) {
            jar.putNextEntry(new ZipEntry("Guard.class"));
            Files.copy(folder.resolve("Guard.class"), jar);
        }
    }

    private static void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
