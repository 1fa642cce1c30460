package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.wire.Protocol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the machine does to the process of a right submission costs no points. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class HostFaultTest {

    @Test
    void aHostThatCannotStartIsNoScore() throws Ungradable {
        GradeReport report = grade(List.of("false"), Progress.NONE);

        assertThat(report.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(report.reason().orElseThrow())
                .startsWith("the host of submissions did not start")
                .doesNotContain("null");
    }

    @Test
    void aHostThatTheSystemKillsIsNoScore(@TempDir Path folder) throws Ungradable {
        Path jar = folder.resolve("host.jar");
        HostJar.write(jar);

        GradeReport report = grade(Jvm.host(Boxes.plain(), jar), (done, total) -> killHostOf(jar));

        assertThat(report.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(report.reason().orElseThrow()).contains("was killed from outside");
    }

    /** As a host in a frozen container: it is not marked as stopped, and never says that a call waits. */
    @Test
    @Tag("weekly")
    void aHostThatFallsSilentIsNoScore() throws Ungradable {
        String hello = String.format("\\0\\0\\0\\5\\%o\\0\\0\\0\\%o", Protocol.HELLO, Protocol.VERSION);

        GradeReport report = grade(List.of("sh", "-c", "printf '" + hello + "'; exec sleep 1000"), Progress.NONE);

        assertThat(report.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(report.reason().orElseThrow()).contains("it was stopped from outside");
    }

    private static void killHostOf(Path jar) {
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(jar.toString()))
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static GradeReport grade(List<String> host, Progress progress) throws Ungradable {
        Subjects subjects = new Subjects();
        CompiledSubject reference = subjects.compile(subjects.find("solution").base());
        Budget budget = new Budget();
        RemoteInstances members = new RemoteInstances(Hosts.startedBy(host), reference, Swim.LAB.exercise(), budget);
        try (LoadedSubject subject =
                new LoadedSubject("right", Swim.LAB, Isolation.NONE, members, Bonus.none(), budget)) {
            return new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.of(Swim.item("leave")), progress);
        }
    }
}
