package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("weekly")
class StepLimitHostTest {

    private final Lab lab = Labs.of("versions");

    @TempDir
    private Path folder;

    @Test
    void oneOptimisingProcessServesAllTasksAfterAnEndlessLoopWithTheSameFailures() throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(new Subjects().reference(lab).sources().files());
        files.replaceAll((name, text) ->
                text.replaceFirst("public .* read\\(.*\\{", "$0 for (long round = 0; round >= 0; round |= 1) {}"));
        SubjectSources endless = new SubjectSources("kim", lab, files);
        Path jar = folder.resolve("host.jar");
        HostJar.write(jar);
        AtomicInteger optimisingHosts = new AtomicInteger();
        Hosts optimising = () -> {
            optimisingHosts.incrementAndGet();
            return Hosts.startedBy(Jvm.optimisingHost(Boxes.plain(), jar)).next();
        };
        Budget budget = new Budget();

        try (SpareHost hosts = new SpareHost(Hosts.startedBy(Jvm.host(Boxes.plain(), jar)), optimising);
                LoadedSubject local = new Subjects().load(endless);
                LoadedSubject remote = new LoadedSubject(
                        "kim",
                        lab,
                        Isolation.NONE,
                        hosts.start(new Subjects().compile(endless), lab.exercise(), budget),
                        Bonus.none(),
                        budget)) {
            assertThat(failuresOf(remote)).hasSizeGreaterThan(2).isEqualTo(failuresOf(local));
        }
        assertThat(optimisingHosts).hasValue(1);
    }

    private List<String> failuresOf(LoadedSubject subject) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .gradeTasks(subject, 1).failures().stream()
                        .map(check -> check.id() + check.message())
                        .toList();
    }
}
