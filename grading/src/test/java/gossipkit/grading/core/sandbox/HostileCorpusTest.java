package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The hostile submissions that {@link HostileSampleTest} leaves out. */
@Tag("weekly")
class HostileCorpusTest extends HostileCorpus {

    @Override
    boolean includes(Entry entry) {
        return !entry.isSample();
    }

    static List<Entry> entriesOfJava25() throws IOException {
        return Entry.in(Entry.FOLDER.resolveSibling("hostile-25"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("entriesOfJava25")
    void newApisGetTheirVerdicts(Entry entry) {
        itGetsItsVerdict(entry);
    }

    /** Hosts start from an archive of classes, as they do for {@code grading/kit}. */
    @Override
    IsolatedSubjects start(Path archives) throws Exception {
        Subjects own = new Subjects();
        CheckCatalogue checks = CheckCatalogue.of(Swim.LAB);
        HostArchive.write(
                archives,
                own.compile(own.find("solution").base()),
                subject -> new Suite(checks, SuiteSettings.outcomesOnly())
                        .run(subject, 1, checks.of(Swim.item("leave")), Progress.NONE));
        System.setProperty(ClassArchives.FOLDER, archives.toString());
        try {
            return IsolatedSubjects.start();
        } finally {
            System.clearProperty(ClassArchives.FOLDER);
        }
    }

    @Test
    void theArchiveFitsInsideTheSandbox() throws Ungradable {
        assumeTrue(subjects().box().showsArchive());
        List<String> host = new ArrayList<>(host());
        // With this a JVM does not start at all if its archive does not fit.
        host.add(host.indexOf("-XX:SharedArchiveFile=" + HostArchive.FILE), "-Xshare:on");

        try (HostProcess process = new HostProcess(
                Hosts.startedBy(host),
                subjects().compile(new Subjects().find("exercise")),
                Swim.LAB.exercise(),
                new Budget())) {
            assertThat(process.isGone()).isFalse();
        }
    }
}
