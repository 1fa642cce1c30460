package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.process.ImitatedSystem;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The limit of CPU time holds where there is no /proc. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class OtherSystemsTest {

    @TempDir
    private Path folder;

    @Test
    void onMacOsEndlessWorkInsideTheJdkTimesOut() throws Ungradable {
        assertTimesOut(ImitatedSystem.MACOS);
    }

    @Test
    void onWindowsEndlessWorkInsideTheJdkTimesOut() throws Ungradable {
        assertTimesOut(ImitatedSystem.WINDOWS);
    }

    private void assertTimesOut(ImitatedSystem system) throws Ungradable {
        Path jar = folder.resolve("host.jar");
        HostJar.write(jar);
        Hosts hosts = () -> new ChildProcess(
                Jvm.host(Boxes.plain(), jar), Limits.COMPUTING_OF_CALL, Limits.COMPUTING_OF_TASK, system.cpuTime());
        Lab lab = Labs.of("versions");
        Budget budget = new Budget();
        RemoteInstances instances = new RemoteInstances(hosts, endless(lab), lab.exercise(), budget);

        try (LoadedSubject subject = new LoadedSubject("kim", lab, Isolation.NONE, instances, Bonus.none(), budget)) {
            GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.of(lab.items().get(0)));

            assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
            assertThat(report.failures().get(0).outcome()).isEqualTo(Outcome.TIMED_OUT);
            assertThat(report.failures().get(0).message().orElseThrow().toString())
                    .contains("s of CPU time");
        }
    }

    private static CompiledSubject endless(Lab lab) throws Ungradable {
        Subjects subjects = new Subjects();
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().files());
        files.replaceAll((name, text) -> text.replaceFirst(
                "public Order compare\\(.*\\{", "$0 java.util.stream.LongStream.range(1, Long.MAX_VALUE).max();"));
        return subjects.compile(new SubjectSources("kim", lab, files));
    }
}
