package gossipkit.grading.mutation;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.building.BuildFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the mutants by which learners' tests are graded, among those that count in the course. In an imported lab, no visible test
 * may kill the mutant, since learners could copy that test. A hidden test must kill it, or it might be correct code.
 */
public record GradedMutants(KitFolder kit, Lab lab) {

    /** The message for an imported lab in which no mutant counts. */
    public static final String NONE_LEFT = "learners' own tests cannot be graded: a mutant counts only if a hidden test"
            + " kills it and the tests that learners get do not, and there is none. To grade them, hide or add tests with kit lab"
            + " import --update";

    /** The mutants that count, in catalogue order. Runs the checks on mutants that have no cached result. */
    public Stream<KnownMutant> stream() {
        Stream<KnownMutant> all = course().mutants().stream();
        if (!lab.isImported()) {
            return all.filter(mutant -> !isOfCourse(mutant) || !isCaughtOnlyByLimits(mutant));
        }
        MutantRun run = course().run();
        CheckCatalogue catalogue = run.catalogue();
        List<CheckInfo> visible =
                catalogue.checks().stream().filter(check -> !check.hidden()).toList();
        List<CheckInfo> hidden = hiddenIn(catalogue);
        if (hidden.isEmpty()) {
            return Stream.empty();
        }
        OutcomeStore record = course().cacheOf(run);
        Stream<KnownMutant> onlyHidden =
                all.filter(mutant -> record.failed(mutant, visible).isEmpty()
                        && !record.failed(mutant, hidden).isEmpty());
        return lab.isTestsOnly()
                ? missedByStarter(onlyHidden.map(this::withDiffAsTitle).toList())
                : onlyHidden;
    }

    /** Only a course's mutants are tested for endless loops. The kit's are marked by a 0 in {@code kills.txt}. */
    private boolean isOfCourse(KnownMutant mutant) {
        return ActiveCourse.folder()
                .filter(course -> kit.diff(mutant).startsWith(course.mutants()))
                .isPresent();
    }

    /** Learners cannot kill a mutant that only exceeds a limit, since a hanging test is no kill. */
    private boolean isCaughtOnlyByLimits(KnownMutant mutant) {
        MutantRun run = course().run();
        MutantFailures found = new FailureRecord(kit.failures(lab), run)
                .find(mutant)
                .orElseGet(
                        () -> course().cacheOf(run).of(mutant, run.catalogue().base()));
        return found.failed().isEmpty() && !found.killers().isEmpty();
    }

    /**
     * Estimates the share of mutants that a test kills by merely calling the code: those that return null, and those
     * that throw or loop under the teacher's tests.
     */
    public double shareOfBareCalls() {
        MutantRun run = course().run();
        CheckCatalogue catalogue = run.catalogue();
        OutcomeStore record = course().cacheOf(run);
        Predicate<KnownMutant> isKilledByAnyCall = mutant -> mutant.title().matches(".* becomes .*return null;.*")
                || !record.of(mutant, hiddenIn(catalogue))
                        .idsWith(Outcome.CRASHED, Outcome.TIMED_OUT)
                        .isEmpty();
        return stream()
                .mapToInt(mutant -> isKilledByAnyCall.test(mutant) ? 1 : 0)
                .average()
                .orElse(0);
    }

    private CourseLab course() {
        return new CourseLab(kit, lab);
    }

    private List<CheckInfo> hiddenIn(CheckCatalogue catalogue) {
        return catalogue.checks().stream()
                .filter(check -> check.hidden() && !lab.terms().dropsCheck(check.id()))
                .toList();
    }

    private KnownMutant withDiffAsTitle(KnownMutant mutant) {
        return mutant.withTitle(ChangedLines.describe(reference(), filesOf(mutant)));
    }

    /**
     * Leaves out the mutants that the starter's tests kill. Those tests need not be among the lab's checks: the starter
     * may show the first rows of a hidden parameterized test.
     */
    private Stream<KnownMutant> missedByStarter(List<KnownMutant> mutants) {
        PublicMutants candidates = published(mutants.stream(), false);
        Sha256 inputs = new Sha256().addPart(candidates.toString());
        CourseFolder.files(kit.exercise(lab)).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .map(ProjectSources::text)
                .forEach(inputs::addPart);
        TestResults results = new ResultStore(ResultStore.inCache(kit, lab, "starter tests"), "", Fingerprint.of(lab))
                .get("starter", inputs.hex(), TestResults.class, () -> runStarterOn(candidates));
        return mutants.stream().filter(mutant -> !results.kills(mutant.title()));
    }

    private TestResults runStarterOn(PublicMutants mutants) {
        if (Files.notExists(kit.exercise(lab))) {
            return TestResults.NONE;
        }
        try {
            SubjectSources tests = OwnTests.find(kit.exercise(lab).toString(), Optional.of(lab));
            try (IsolatedTests sandbox = IsolatedTests.start()) {
                return TestRunner.run(tests, () -> mutants.bench(lab), FailureRecord.SEED, sandbox, Progress.NONE);
            }
        } catch (Ungradable noTests) {
            noTests.requireSubjectAtFault();
            return TestResults.NONE;
        }
    }

    /** The mutants for a handout or package of a lab in which learners write only tests. */
    public PublicMutants published(boolean withVariants) {
        return published(stream(), withVariants);
    }

    private PublicMutants published(Stream<KnownMutant> mutants, boolean withVariants) {
        SortedMap<String, SortedMap<String, String>> variants = new TreeMap<>();
        if (withVariants) {
            new CourseLab(kit, lab)
                    .solutions().stream().skip(1).forEach(variant -> variants.put(variant.name(), variant.files()));
        }
        return new PublicMutants(
                reference(),
                variants,
                mutants.map(mutant -> new PublicMutants.Mutant(mutant.title(), filesOf(mutant)))
                        .toList());
    }

    private SortedMap<String, String> reference() {
        return Ungradable.orFault(new Subjects(kit).reference(lab)::sources).files();
    }

    private SortedMap<String, String> filesOf(KnownMutant mutant) {
        return Ungradable.orFault(() -> new KnownMutants(kit).sources(mutant)).files();
    }

    /** Refuses a lab without mutants. An imported lab is allowed, so learners can run their tests for no points. */
    public static void requireEnough(Lab lab, List<KnownMutant> known) {
        if (known.isEmpty() && !lab.isImported()) {
            throw new UsageError("the lab " + lab + " has no mutants to grade tests by: see kit mutants -h");
        }
    }

    /** What a teacher must know before learners write tests for this lab. */
    public Optional<String> warning() {
        if (!lab.isImported()) {
            return Optional.empty();
        }
        if (stream().findAny().isEmpty()) {
            return Optional.of(NONE_LEFT);
        }
        boolean lacksJars = lab.project().librariesOfOwnTests().isEmpty()
                && Stream.of("starter", "project")
                        .flatMap(
                                folder -> BuildFile.among(
                                        CourseFolder.files(kit.rootOf(lab).resolve(folder)))
                                        .stream())
                        .limit(1)
                        .anyMatch(BuildFile::hasOtherLibraries);
        return lacksJars
                ? Optional.of("learners' tests cannot use the libraries of the lab's build file, since the lab lacks"
                        + " their jars. To fetch them, run " + KitCommand.of("lab", "import", lab, "--update"))
                : Optional.empty();
    }
}
