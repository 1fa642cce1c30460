package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.ProjectPlace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectLayoutTest {

    /** Each row has a source and a test of the package {@code student}, and another file. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            src/student/A.java test/student/T.java a.txt, src/student/A.java test/student/T.java a.txt
            student/A.java student/T.java pom.xml, student/A.java student/T.java pom.xml
            A.java T.java a.txt, src/main/java/student/A.java src/test/java/student/T.java a.txt
            src/student/A.java src/student/T.java a.txt, src/main/java/student/A.java src/test/java/student/T.java a.txt
            solution/src/A.java solution/test/T.java solution/a.txt, src/student/A.java test/student/T.java a.txt
            lab1-solution/src/main/java/A.java tests/T.java starter/pom.xml, src/main/java/student/A.java src/test/java/student/T.java pom.xml
            """)
    void pathsChangeOnlyWhereABuildNeedsIt(String teachers, String learners) {
        assertThat(placed(teachers, Optional.empty())).isEqualTo(learners);
    }

    @Test
    void anUpdateKeepsTheFoldersThatLearnersHave() {
        ProjectPlace earlier = new ProjectPlace("labs/a/", "labs/a/src/", "labs/a/test/", 17, List.of());

        assertThat(placed("code/A.java checks/T.java a.txt", Optional.of(earlier)))
                .isEqualTo("src/student/A.java test/student/T.java a.txt");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            <relativePath>../parent.xml</relativePath>, ../parent.xml
            <module>solution</module>, solution
            <systemPath>${basedir}/lib/b.jar</systemPath>, lib/b.jar
            <systemPath>${project.basedir}/lib/a.jar</systemPath>,
            <sourceDirectory>${project.basedir}</sourceDirectory>,
            <sourceDirectory>./src/</sourceDirectory>,
            <sourceDirectory>.</sourceDirectory>,
            <!-- <module>old</module> --><relativePath/>,
            <module><![CDATA[solution]]></module>, solution
            <module ><!-- ours -->q&amp;a</module>, q&a
            <name>S&oslash;ren</name><module>solution</module>, solution
            <module><name>app</name></module>,
            <module>solution</module><unclosed>, solution
            """)
    void aPomMayNeedAPathThatLearnersLack(String pom, String missing) {
        assertThat(ProjectPom.missingPath("<project>" + pom + "</project>", Set.of("lib/a.jar", "src/A.java")))
                .isEqualTo(Optional.ofNullable(missing));
    }

    @Test
    void aPomCannotIncludeAnotherFile(@TempDir Path folder) throws IOException {
        Path other = Files.writeString(folder.resolve("other.txt"), "included");
        String pom = "<!DOCTYPE project [<!ENTITY other SYSTEM '%s'>]><project><module>a&other;</module></project>";

        assertThat(ProjectPom.values(pom.formatted(other.toUri()), "module")).containsExactly("a");
    }

    private static String placed(String teachers, Optional<ProjectPlace> earlier) {
        List<String> paths = List.of(teachers.split(" "));
        Map<String, byte[]> files = new TreeMap<>();
        paths.forEach(path -> files.put(path, "package student;".getBytes(StandardCharsets.UTF_8)));
        ProjectLayout layout = new ProjectLayout(files, Set.of(paths.get(1)), Optional.empty(), earlier);
        return paths.stream().map(layout::pathOf).collect(Collectors.joining(" "));
    }
}
