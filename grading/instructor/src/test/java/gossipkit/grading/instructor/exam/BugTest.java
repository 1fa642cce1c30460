package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BugTest {

    private static final KitFolder KIT = KitFolder.find();

    /** How many of each lab are graded. After a change of bugs, {@code -Dhunt.bugs=100} grades all, and {@code
     * -Dhunt.lab=LAB} only those of one lab. */
    private static final int GRADED = Integer.getInteger("hunt.bugs", 2);

    private final Subjects subjects = new Subjects();

    static List<Lab> labs() {
        return Labs.all().stream()
                .filter(lab -> System.getProperty("hunt.lab", lab.id()).equals(lab.id()))
                .toList();
    }

    /** Those in the plan of the term: a lab that somebody has just begun has fewer bugs. */
    static List<Lab> labsOfTheCourse() {
        String plan = TextFile.read(KIT.root().resolve("grading/docs/COURSE.md"));
        return Labs.all().stream()
                .filter(lab -> plan.contains("[`" + lab + "`]("))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("labsOfTheCourse")
    void eachLabOfTheCourseHasTwentyDifferentBugsThatFitItsVariant(Lab lab) {
        assertThat(KIT.bugs(lab)).exists();
        assertThat(Bug.all(KIT, lab))
                .extracting(Bug::source)
                .hasSizeGreaterThanOrEqualTo(20)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("exhaustive")
    void aBugBreaksTheItemOfItsMutant(Lab lab) {
        Grader grader = Equipment.ofKit().outcomes(lab);
        CheckCatalogue checks = CheckCatalogue.of(lab);

        assertThat(Bug.all(KIT, lab).stream().limit(GRADED)).map(BugTest::named).allSatisfy(named -> {
            Bug bug = named.getPayload();
            try (LoadedSubject subject = subjects.load(sources(bug))) {
                List<CheckInfo> ofItem =
                        checks.of(lab.item(bug.mutant().declared()).orElseThrow());
                assertThat(grader.firstKiller(subject, 1, ofItem))
                        .as(bug.mutant().id())
                        .isPresent();
            }
        });
    }

    @Test
    void aReferenceOfSeveralFilesBecomesOneThatCompiles() throws Ungradable {
        KnownMutants mutants = new KnownMutants(KIT);
        SubjectSources several = mutants.sources(mutants.known("window-too-long"));
        Bug bug = new Bug(mutants.known("window-too-long"), OneFile.of(several));

        assertThat(several.files()).hasSizeGreaterThan(2);
        assertThat(subjects.compile(sources(bug)).classes())
                .containsKeys("gossipkit.exercise.seal.Gate", "gossipkit.exercise.seal.Window");
    }

    /** A failure would print the whole source. */
    private static Named<Bug> named(Bug bug) {
        return Named.of(bug.mutant().id(), bug);
    }

    private static SubjectSources sources(Bug bug) {
        Lab lab = bug.mutant().lab();
        return new SubjectSources(
                bug.mutant().id(), lab, new TreeMap<>(Map.of(lab.exercise().file(), bug.rearranged(1))));
    }
}
