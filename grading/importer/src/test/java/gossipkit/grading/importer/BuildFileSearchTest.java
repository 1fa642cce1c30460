package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildFileSearchTest {

    @TempDir
    private Path folder;

    private SampleExercise project(String module, List<String> otherFiles) throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/" + module + "src/main/java/Pile.java", "class Pile { int top() { return 1; } }")
                .with(
                        "in/" + module + "src/test/java/PileTest.java",
                        "class PileTest { @org.junit.jupiter.api.Test void top() { new Pile().top(); } }");
        for (String path : otherFiles) {
            exercise.with("in/" + path, "");
        }
        return exercise;
    }

    private static List<String> given(Path lab) {
        ProjectFolder project = new ProjectFolder(lab);
        return project.roles().keySet().stream()
                .filter(path -> project.roles().get(path) == FileRole.GIVEN)
                .toList();
    }

    @Test
    void learnersGetAGradleBuildWholeAndNothingPrivateThatItNames() throws IOException {
        SampleExercise exercise = project(
                        "app/",
                        List.of(
                                "gradlew",
                                "gradlew.bat",
                                "gradle/wrapper/gradle-wrapper.properties",
                                "gradle/libs.versions.toml",
                                "buildSrc/build.gradle",
                                "buildSrc/src/main/java/Road.java",
                                "buildSrc/build/libs/notes.txt",
                                "config/checkstyle/checkstyle.xml",
                                "tools/docs/build.gradle",
                                "shared.gradle",
                                "solution/build.gradle",
                                "expected.txt",
                                "grading-style.xml",
                                ".env"))
                .with("in/settings.gradle", "include 'app', ':tools:docs', 'solution'")
                .with("in/gradle.properties", "mavenPassword=open-sesame")
                .with(
                        "in/app/build.gradle",
                        "apply from: \"$rootDir/shared.gradle\"\nfiles('expected.txt', 'grading-style.xml', '.env')");

        // The wrapper lacks its jar, so its scripts would not start.
        assertThat(given(exercise.draft("")))
                .containsExactly(
                        "app/build.gradle",
                        "buildSrc/build.gradle",
                        "buildSrc/src/main/java/Road.java",
                        "config/checkstyle/checkstyle.xml",
                        "gradle/libs.versions.toml",
                        "gradle/wrapper/gradle-wrapper.properties",
                        "settings.gradle",
                        "shared.gradle",
                        "tools/docs/build.gradle");
    }

    @Test
    void learnersGetTheRulesThatAPluginReadsWhateverTheirName() throws IOException {
        SampleExercise exercise = project("", List.of("config/ours.xml", "config/data.xml"))
                .with(
                        "in/pom.xml",
                        "<configLocation>${basedir}/config/ours.xml</configLocation><a>config/data.xml</a>");

        assertThat(given(exercise.draft(""))).containsExactly("config/ours.xml", "pom.xml");
    }

    @Test
    void learnersGetAMavenBuildWithItsWrapperParentAndSettings() throws IOException {
        SampleExercise exercise = project(
                        "",
                        List.of(
                                "mvnw",
                                "mvnw.cmd",
                                ".mvn/jvm.config",
                                ".mvn/wrapper/maven-wrapper.properties",
                                ".mvn/wrapper/MavenWrapperDownloader.java",
                                "parent/pom.xml",
                                "rules/suppressions.xml",
                                ".idea/checkstyle-idea.xml"))
                .with("in/.mvn/settings.xml", "<password>open-sesame</password>")
                .with("in/.checkstyle.xml", "<property name='file' value='rules/suppressions.xml'/>")
                .with(
                        "in/pom.xml",
                        "<relativePath>parent</relativePath> <configLocation>.checkstyle.xml</configLocation>");

        assertThat(given(exercise.draft("")))
                .containsExactly(
                        ".checkstyle.xml",
                        ".mvn/jvm.config",
                        ".mvn/wrapper/MavenWrapperDownloader.java",
                        ".mvn/wrapper/maven-wrapper.properties",
                        "mvnw",
                        "mvnw.cmd",
                        "parent/pom.xml",
                        "pom.xml",
                        "rules/suppressions.xml");
        assertThat(given(exercise.draft("--exclude pom.xml"))).isEmpty();
    }

    @Test
    void besideASolutionTheStartersBuildCounts() throws IOException {
        SampleExercise exercise = project("solution/", List.of("solution/build.gradle", "starter/build.gradle"))
                .with("in/starter/src/main/java/Pile.java", "class Pile { int top() { return 0; } }");

        assertThat(given(exercise.draft(""))).containsExactly("starter/build.gradle");
    }

    @Test
    void theScriptOfASubprojectIsNoBuildOfItsOwn() throws IOException {
        SampleExercise exercise = project("", List.of("build.gradle")).with("settings.gradle", "include 'in'");

        assertThat(given(exercise.draft(""))).isEmpty();
    }
}
