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

    /** Each row has the reference, the starter's test and source, and where learners get these two. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            src/A.java, src/T.java src/A.java, src/T.java src/A.java, src/
            src/A.java, test/T.java, test/T.java, src/
            student/A.java, student/T.java student/A.java, student/T.java student/A.java, ''
            a-starter/A.java, a-starter/T.java a-starter/A.java, a-starter/T.java a-starter/A.java, a-starter/
            solution/A.java, T.java solution/A.java, T.java A.java, ''
            """)
    void aNamedStarterKeepsItsPathsAlsoInAnUpdate(String reference, String stored, String learners, String sources) {
        List<String> paths = List.of(stored.split(" "));
        ProjectLayout first = named(reference, paths, Optional.empty());
        ProjectPlace place =
                new ProjectPlace("", first.sources(), first.tests(), 17, List.of(), first.followsStarter());

        assertThat(first.sources()).isEqualTo(sources);
        assertThat(paths).map(first::pathOf).containsExactly(learners.split(" "));
        assertThat(paths)
                .map(named(reference, paths, Optional.of(place))::pathOf)
                .containsExactly(learners.split(" "));
    }

    @Test
    void aHandoutOfAnEarlierReleaseKeepsTheMovedFilesOfANamedStarter() {
        ProjectPlace earlier = ProjectPlace.parse("""
                {"a": {"folder": "", "sources": "src/", "tests": "test/", "java": 17, "given": []}}""").get("a");
        List<String> paths = List.of("test/T.java", "src/A.java");

        assertThat(paths)
                .map(named("src/A.java", paths, Optional.of(earlier))::pathOf)
                .containsExactly("test/student/T.java", "src/student/A.java");
    }

    private static ProjectLayout named(String reference, List<String> paths, Optional<ProjectPlace> earlier) {
        String text = "package student;";
        Map<String, byte[]> files = new TreeMap<>();
        paths.forEach(path -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
        ProjectLayout.NamedStarter starter =
                new ProjectLayout.NamedStarter(files.keySet(), new TreeMap<>(Map.of(reference, text)));
        return new ProjectLayout(files, Set.of(paths.get(0)), Optional.of(starter), earlier);
    }

    @Test
    void anUpdateKeepsTheFoldersThatLearnersHave() {
        ProjectPlace earlier = new ProjectPlace("labs/a/", "labs/a/src/", "labs/a/test/", 17, List.of(), false);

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
            <execution/><configLocation>config/style.xml</configLocation>, config/style.xml
            <execution/><configLocation>google_checks.xml</configLocation>,
            <configLocation>unused.xml</configLocation>,
            <repositories><repository><url>file://${basedir}/repo</url></repository></repositories>, repo
            <dependencies><dependency><version>1-SNAPSHOT</version></dependency></dependencies>, a dependency with the version 1-SNAPSHOT
            <module>solution</module><unclosed>, solution
            """)
    void aPomMayNeedAPathThatLearnersLack(String pom, String missing) {
        assertThat(ProjectPom.missing("<project>" + pom + "</project>", Set.of("lib/a.jar", "src/A.java")))
                .isEqualTo(Optional.ofNullable(missing));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            example.school, '', true
            example.school, <relativePath>..</relativePath>, true
            example.school, <relativePath>lib</relativePath>, false
            example.school, <relativePath/>, false
            org.springframework.boot, '', false
            """)
    void aParentMustBeHandedOutOrPublished(String group, String path, boolean isMissing) {
        String pom = "<project><parent><groupId>%s</groupId><artifactId>term</artifactId>%s</parent></project>";

        assertThat(ProjectPom.missing(pom.formatted(group, path), Set.of("lib/pom.xml"))
                        .isPresent())
                .isEqualTo(isMissing);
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
