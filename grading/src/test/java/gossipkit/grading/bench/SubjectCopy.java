package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.maven.plugin.surefire.log.api.NullConsoleLogger;
import org.apache.maven.plugins.surefire.report.SurefireReportParser;

/** Copies of subjects: submissions, and Maven projects whose tests are the kit's checks. */
final class SubjectCopy {

    private static final Subjects SUBJECTS = new Subjects();
    /** Maven runs neither hidden checks nor those of the bonus. */
    private static final List<CheckInfo> CHECKS = CheckCatalogue.of(Swim.LAB).base().stream()
            .filter(check -> !check.hidden())
            .toList();

    private SubjectCopy() {}

    /** Writes the sources of a subject into a new folder, and returns it. */
    static Path submission(String subject, Path folder) throws IOException, Ungradable {
        Files.createDirectories(folder);
        for (Map.Entry<String, String> file : SUBJECTS.find(subject).files().entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return folder;
    }

    /** Writes the sources of a subject, without its bonus, over a starter. */
    static void asLearners(String subject, Path starter) throws IOException, Ungradable {
        for (Map.Entry<String, String> file :
                SUBJECTS.find(subject).base().files().entrySet()) {
            Files.writeString(
                    starter.resolve(file.getKey()),
                    file.getValue().replace("gossipkit.solution", "gossipkit.exercise"));
        }
    }

    /**
     * Runs all checks on a new Maven project. It uses the jars that {@code grading/kit} has built.
     *
     * @param folder where the project is written, beside others
     */
    static MeasuredCommand mavenTest(String subject, Path folder) throws Exception {
        Path project = Files.createTempDirectory(folder, "project");
        String source = SUBJECTS.find(subject).files().get(Swim.FILE);
        String packageName = source.replaceFirst("(?sm).*?^package (.*?);.*", "$1");
        submission(subject, project.resolve("src/main/java").resolve(packageName.replace('.', '/')));
        Path kit = KitFolder.find().root().toRealPath();
        String pom = Resource.text(SubjectCopy.class, "subject-pom.xml")
                .replace("PARENT", project.toRealPath().relativize(kit).toString())
                .replace("KIT", kit.toString())
                .replace("PACKAGE", packageName);
        Files.writeString(project.resolve("pom.xml"), pom);
        String classes =
                CHECKS.stream().map(check -> check.type().getName()).distinct().collect(Collectors.joining(","));
        MeasuredCommand maven = MeasuredCommand.run(project, "mvn", "-o", "-q", "test", "-Dtest=" + classes);
        assertThat(testsRun(project)).as(maven.output()).isEqualTo(CHECKS.size());
        return maven;
    }

    private static int testsRun(Path project) throws Exception {
        List<File> reports = List.of(project.resolve("target/surefire-reports").toFile());
        return new SurefireReportParser(reports, new NullConsoleLogger())
                .parseXMLReportFiles().stream()
                        .mapToInt(suite -> suite.getNumberOfTests() - suite.getNumberOfSkipped())
                        .sum();
    }
}
