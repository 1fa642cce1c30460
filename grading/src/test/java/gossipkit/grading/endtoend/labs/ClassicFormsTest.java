package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.endtoend.subjects.WeeklySample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A classic mistake is named in each of its forms. A form is a model-written diff against the reference, and its name
 * begins with the mistake's letter, or with {@code none} if it only resembles one. {@code -Dlab=LAB} chooses a lab,
 * {@code -Dforms=REGEX} the forms whose names contain a match, and {@code -Dseeds=N} the number of seeds. Unless
 * a lab or forms are chosen, one case in three runs.
 */
@Tag("weekly")
class ClassicFormsTest {

    private static final Path FORMS = Path.of("src/test/resources/classic-mistakes");
    private static final Path MUTANTS = Checkout.path("mutants/src/main/resources/gossipkit/mutants");
    private static final int SEEDS = Integer.getInteger("seeds", 1);
    private static final Predicate<String> CHOSEN =
            Pattern.compile(System.getProperty("forms", "")).asPredicate();

    private final Subjects subjects = new Subjects();

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    /** {@link #aWholeGradeNamesIt} has the other forms. */
    static Stream<Arguments> forms() {
        Stream<Arguments> all = labs().flatMap(Lab::withEachSetOfChecks)
                .flatMap(lab -> CourseFolder.entries(FORMS.resolve(lab.id())).stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> name.endsWith(".diff") && CHOSEN.test(name))
                        .filter(name -> lab.id().equals("swim") || name.startsWith("none-"))
                        .map(name -> Arguments.of(lab, name)));
        return WeeklySample.oneIn(3, all, "lab", "forms");
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("forms")
    void isNamedByItsLetter(Lab lab, String form) throws IOException, Ungradable {
        Path diff = FORMS.resolve(lab.id()).resolve(form);
        LoadedSubject subject = subjects.load(EditedReference.with(form, lab, List.of(diff)));
        String letter = form.substring(0, form.indexOf('-')).toUpperCase(Locale.ROOT);

        for (long seed = 1; seed <= SEEDS; seed++) {
            List<String> named = lettersNamed(subject, seed);
            System.out.println(lab + "/" + form + lab.marking().suffix() + ", seed " + seed + ": " + named);
            if (letter.equals("NONE")) {
                assertThat(named).as("%s with seed %d", form, seed).isEmpty();
            } else {
                assertThat(named).as("%s with seed %d", form, seed).contains(letter);
            }
        }
    }

    /** Swim has too many forms to grade each one whole. */
    static Stream<Arguments> mutantsAndForms() {
        Stream<Arguments> all = labs().flatMap(lab -> (lab.equals(Labs.flagship())
                        ? Stream.of(MUTANTS)
                        : Stream.of(MUTANTS, FORMS))
                .flatMap(folder -> CourseFolder.entries(folder.resolve(lab.id())).stream())
                .filter(file -> file.toString().endsWith(".diff")
                        && CHOSEN.test(file.getFileName().toString()))
                .flatMap(diff -> letterOf(diff).map(letter -> Arguments.of(lab, diff, letter)).stream()));
        return WeeklySample.oneIn(3, all, "lab", "forms");
    }

    private static Optional<String> letterOf(Path diff) {
        Matcher letter = diff.startsWith(FORMS)
                ? Pattern.compile("^(\\w)-").matcher(diff.getFileName().toString())
                : Pattern.compile("(?m)^letter: (\\w)").matcher(TextFile.read(diff));
        return letter.results().findFirst().map(found -> found.group(1).toUpperCase(Locale.ROOT));
    }

    /** A mistake that costs several tasks all their points could be taken for unwritten work. */
    @ParameterizedTest
    @MethodSource("mutantsAndForms")
    void aWholeGradeNamesIt(Lab lab, Path diff, String letter) throws IOException, Ungradable {
        String name = diff.getFileName().toString().replace(".diff", "");
        SubjectSources sources = diff.startsWith(FORMS)
                ? EditedReference.with(name, lab, List.of(diff))
                : subjects.find(KnownMutant.PREFIX + name).base();

        Grader grader = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly());
        for (long seed = 1; seed <= SEEDS; seed++) {
            GradeReport report = grader.grade(subjects.load(sources), seed, Optional.empty());

            assertThat(report.classicMistakes())
                    .as(
                            "%s with seed %d and the points %s",
                            name,
                            seed,
                            report.items().stream().map(ItemReport::points).toList())
                    .map(ClassicMistake::letter)
                    .contains(letter);
        }
    }

    /** Runs only the checks that look for symptoms. */
    private static List<String> lettersNamed(LoadedSubject subject, long seed) {
        Lab lab = subject.lab();
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        List<CheckInfo> checks = catalogue.base().stream()
                .filter(check -> lab.classicMistakes().stream()
                        .anyMatch(mistake -> mistake.checks().contains(check.id())))
                .toList();
        subject.budget().renew();
        SuiteResult result =
                new Suite(catalogue, SuiteSettings.outcomesOnly()).run(subject, seed, checks, Progress.NONE);
        assertThat(result.checks())
                .as("checks that a flood has kept from running")
                .noneMatch(check -> check.outcome() == Outcome.NOT_RUN);
        GradeHeader header =
                new GradeHeader(KitVersion.text(), lab, subject.name(), OptionalLong.of(seed), subject.isolation());
        List<ItemReport> items = Rubric.items(lab, result.checks(), Optional.empty());
        GradeReport report = new GradeReport(header, Verdict.GRADED, Optional.empty(), items, "");
        return report.classicMistakes().stream().map(ClassicMistake::letter).toList();
    }
}
