package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.MutantDiff;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real submissions have several bugs at once. These are seeded choices of mutants, applied together. */
@Tag("weekly")
class SeveralBugsTest {

    /** {@code -Dbugs=2,4,6} tries other numbers of bugs. */
    private static final String BUGS = System.getProperty("bugs", "3");

    private static final Subjects SUBJECTS = new Subjects(new KitFolder(Path.of("../..")));

    /** The flagship, a protocol and a data type, unless {@code -Dlab} names another. */
    static Stream<Lab> labs() {
        return Stream.of(System.getProperty("lab", "swim,rumour,sets").split(","))
                .map(Labs::of);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theReportLeadsWithOneOfThem(Lab lab) throws Ungradable {
        for (String bugs : BUGS.split(",")) {
            assertLeadsWithABug(lab, Integer.parseInt(bugs));
        }
    }

    private static void assertLeadsWithABug(Lab lab, int bugs) throws Ungradable {
        SortedMap<String, String> files =
                SUBJECTS.reference(lab).sources().base().files();
        List<KnownMutant> applied = new ArrayList<>();
        Iterator<MutantDiff> diffs = shuffledDiffs(lab, new Random(bugs)).iterator();
        while (applied.size() < bugs) {
            MutantDiff diff = diffs.next();
            if (fits(lab, diff, files)) {
                files = diff.apply(files);
                applied.add(new MutantCatalogue.Entry(lab, diff).mutant());
            }
        }
        String name = applied.stream().map(KnownMutant::id).toList().toString();

        GradeReport report = grade(new SubjectSources(name, lab, files), SuiteSettings.explaining());

        assertThat(report.verdict()).as("%s: %s", name, report.reason()).isEqualTo(Verdict.GRADED);
        // A guarantee leads the report only if no failure of a task can explain it.
        Optional<FailureGroup> shown = report.diagnosis().firstFailure();
        assertThat(shown.isPresent() || report.diagnosis().leadingGuarantee().isPresent())
                .as("%s shows a failure", name)
                .isTrue();
        FailureGroup first = shown.orElseGet(() -> report.diagnosis().groups().get(0));
        assertThat(isCausedByOneOf(applied, first))
                .as("%s leads with %s", name, first.first().message())
                .isTrue();
    }

    private static List<MutantDiff> shuffledDiffs(Lab lab, Random random) {
        List<MutantDiff> diffs = KitMutants.ofKit().entries().stream()
                .filter(entry -> entry.lab().equals(lab))
                .filter(entry -> !entry.mutant().bonus())
                .map(MutantCatalogue.Entry::diff)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(diffs, random);
        return diffs;
    }

    private static boolean fits(Lab lab, MutantDiff diff, SortedMap<String, String> files) {
        try {
            SUBJECTS.compile(new SubjectSources("several bugs", lab, diff.apply(files)));
            return true;
        } catch (BrokenMutant | Ungradable conflictsWithAnEarlierDiff) {
            return false;
        }
    }

    /** A header names one rule. Only a grade of the mutant alone tells which others it breaks, or that it throws. */
    private static boolean isCausedByOneOf(List<KnownMutant> mutants, FailureGroup failure) throws Ungradable {
        if (mutants.stream().anyMatch(mutant -> failure.rule().map(Rule::id).equals(Optional.of(mutant.rule())))) {
            return true;
        }
        for (KnownMutant mutant : mutants) {
            GradeReport alone = grade(SUBJECTS.mutant(mutant).sources(), SuiteSettings.outcomesOnly());
            if (FailureGroup.of(alone.items()).stream().map(FailureGroup::rule).anyMatch(failure.rule()::equals)) {
                return true;
            }
        }
        return false;
    }

    private static GradeReport grade(SubjectSources sources, SuiteSettings settings) throws Ungradable {
        try (LoadedSubject subject = SUBJECTS.load(sources)) {
            return new Grader(CheckCatalogue.of(sources.lab()), settings).grade(subject, 1, Optional.empty());
        }
    }
}
