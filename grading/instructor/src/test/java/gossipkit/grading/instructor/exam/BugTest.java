package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BugTest {

    private static final KitFolder KIT = KitFolder.find();

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @MethodSource("gossipkit.grading.core.fixtures.Checkout#labsOfTheCourse")
    void eachLabOfTheCourseHasTwentyDifferentBugsThatFitItsVariant(Lab lab) {
        assertThat(KIT.bugs(lab)).exists();
        assertThat(Bug.all(KIT, lab))
                .extracting(Bug::source)
                .hasSizeGreaterThanOrEqualTo(20)
                .doesNotHaveDuplicates();
    }

    @Test
    void noBugIsInATaskThatTheCourseDrops() {
        Lab shortened = CourseLabs.of("versions", "points: {merge: 50, delete: 0, restart: 0}");

        assertThat(Bug.all(KIT, shortened))
                .extracting(bug -> bug.mutant().declared())
                .contains("compare", "merge")
                .doesNotContain("delete", "restart");
    }

    @Test
    void aReferenceOfSeveralFilesBecomesOneThatCompiles() throws Ungradable {
        KnownMutants mutants = new KnownMutants(KIT);
        SubjectSources several = mutants.sources(mutants.known("window-too-long"));
        Bug bug = new Bug(mutants.known("window-too-long"), SourceFileJoiner.of(several));

        assertThat(several.files()).hasSizeGreaterThan(2);
        assertThat(subjects.compile(sources(bug)).classes())
                .containsKeys("gossipkit.exercise.seal.Gate", "gossipkit.exercise.seal.Window");
    }

    private static SubjectSources sources(Bug bug) {
        return new Bug(bug.mutant(), bug.rearranged(1))
                .asSubmission(bug.mutant().lab());
    }
}
