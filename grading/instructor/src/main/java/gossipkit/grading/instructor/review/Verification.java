package gossipkit.grading.instructor.review;

import static java.nio.charset.StandardCharsets.UTF_8;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.mutation.Samples;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.JsonReport;
import gossipkit.grading.report.text.ReplayCommands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Goes through all that the kit promises, one thing after another. */
public final class Verification {

    private static final long SEED = 1;
    private static final Points UNDESERVED_MAX = Points.of(5);

    /** A separate process takes longer, and so do all mutants: they get one seed for so many, and not without end. */
    private static final int SEEDS_FOR_ONE_COSTLY = 5;

    private static final int COSTLY_MAX = 50;

    private final Subjects subjects;
    private final List<KnownMutant> mutants;
    private final int seeds;
    private final Lab lab;
    private final Subject reference;
    private final Subject starter;
    private final Grader outcomes;
    private final Grader explaining;
    private final Map<Subject, GradeReport> explained = new HashMap<>();
    private final MutantKillReview kills;
    private final Soak soak;

    private Consumer<String> doing = what -> {};

    /**
     * @param subjects finds, compiles and loads
     * @param mutants the known mistakes of the lab
     * @param checks those of the lab
     * @param seeds with how many seeds the reference and each variant are graded; each mutant with a fifth of them, at
     *     most 50
     */
    public Verification(Subjects subjects, List<KnownMutant> mutants, CheckCatalogue checks, int seeds) {
        this.subjects = subjects;
        this.mutants = mutants;
        this.seeds = seeds;
        this.lab = checks.lab();
        this.reference = subjects.reference(lab);
        this.starter = lab.isTestsOnly() ? reference : subjects.starter(lab);
        this.outcomes = new Grader(checks, SuiteSettings.outcomesOnly());
        this.explaining = new Grader(checks, SuiteSettings.explaining());
        this.soak = new Soak(subjects, outcomes, SEED, seeds);
        this.kills = new MutantKillReview(
                subjects, outcomes, SEED, Math.max(1, Math.min(seeds / SEEDS_FOR_ONE_COSTLY, COSTLY_MAX)));
    }

    /**
     * Examines all promises.
     *
     * @param listener told about each finding as it is made
     * @param progress told what is being done, in a few words
     * @throws GraderFault if a promise could not be examined
     */
    public void run(Consumer<Finding> listener, Consumer<String> progress) {
        List<Supplier<Finding>> all = examinationsOfSamples();
        all.add(() -> kills.killed(mutants, "each mutant", doing));
        if (!lab.classicMistakes().isEmpty()) {
            all.add(kills::classicMistakes);
        }
        all.addAll(List.of(this::reportsAgree, this::sameBytesElsewhere, this::sameInBothIsolations));
        run(all, listener, progress);
    }

    /** As {@link #run}, for the properties of a first page. They need not kill each mutant. */
    void runOnFirstPage(Consumer<Finding> listener, Consumer<String> progress) {
        List<Supplier<Finding>> all = examinationsOfSamples();
        all.add(this::classicMutantsDoNotPass);
        run(all, listener, progress);
    }

    private List<Supplier<Finding>> examinationsOfSamples() {
        List<Supplier<Finding>> all = new ArrayList<>(List.of(this::reference, this::starter));
        if (!Samples.folders(subjects.kit().trivial(lab)).isEmpty()) {
            all.add(this::trivialSubjects);
        }
        if (!Samples.namesOfVariants(lab, subjects.kit()).isEmpty()) {
            all.add(() -> soak.variants(doing));
        }
        CorrectSolutionsReview solutions = new CorrectSolutionsReview(subjects, lab);
        if (solutions.hasSolutions()) {
            all.add(() -> solutions.review(outcomes, SEED, doing));
        }
        return all;
    }

    private List<KnownMutant> classicMutants() {
        return mutants.stream()
                .filter(mutant -> mutant.origin().equals("sheet"))
                .toList();
    }

    private Finding classicMutantsDoNotPass() {
        List<String> passing = classicMutants().stream()
                .filter(mutant -> outcomes.grade(load(subjects.mutant(mutant)), SEED, Optional.empty())
                        .passed())
                .map(KnownMutant::id)
                .toList();
        String detail = passing.isEmpty() ? classicMutants().size() + " of them" : "but " + String.join(", ", passing);
        return new Finding("no mutant with a classic mistake passes", passing.isEmpty(), detail)
                .blaming(subjects.kit().card(lab), "a check that finds the mistake must not be listed below without");
    }

    /**
     * As {@link #run}, but only what shows that the kit works on this machine: reference, starter, classic mistakes.
     */
    public void runQuickly(Consumer<Finding> listener, Consumer<String> progress) {
        List<KnownMutant> ofSheet = classicMutants();
        Supplier<Finding> killed = () -> kills.killed(ofSheet, "each mutant with a classic mistake", doing);
        run(
                ofSheet.isEmpty()
                        ? List.of(this::reference, this::starter)
                        : List.of(this::reference, this::starter, killed),
                listener,
                progress);
    }

    private void run(List<Supplier<Finding>> examinations, Consumer<Finding> listener, Consumer<String> progress) {
        for (Supplier<Finding> examination : examinations) {
            String step = "step " + (examinations.indexOf(examination) + 1) + " of " + examinations.size();
            doing = what -> progress.accept(step + ", " + what);
            listener.accept(examination.get());
        }
    }

    private Finding reference() {
        return soak.reference(doing);
    }

    private Finding starter() {
        doing.accept("the starter");
        if (lab.isTestsOnly()) {
            return new TestsOnlyReview(subjects.kit(), lab).review();
        }
        return whyStarterHasNoGrade()
                .map(reason -> new Finding("the starter does not pass", true, "it cannot be graded yet: " + reason))
                .orElseGet(() -> LabStandard.of(lab)
                        .starter(
                                outcomes.grade(load(starter), SEED, Optional.empty()),
                                subjects.kit().exercise(lab)));
    }

    /** Only the starter of a teacher's project may lack a class, or not compile. */
    private Optional<String> whyStarterHasNoGrade() {
        try {
            if (LabKind.of(lab).allowsUngradableStarter()) {
                subjects.load(starter.sources()).close();
            }
            return Optional.empty();
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return why.reason().lines().findFirst();
        }
    }

    private Subject starterOrElseReference() {
        return whyStarterHasNoGrade().isEmpty() ? starter : reference;
    }

    Finding trivialSubjects() {
        List<GradeReport> reports = Samples.trivial(lab, subjects.kit(), subjects).stream()
                .map(sources -> outcomes.grade(load(sources), SEED, Optional.empty()))
                .toList();
        // Code that does nothing shows no symptom of a classic mistake, so a check that only looks for one passes it.
        List<String> ofSymptoms = lab.classicMistakes().stream()
                .filter(ClassicMistake::marked)
                .flatMap(mistake -> mistake.checks().stream())
                .toList();
        // Such code also keeps each statement of a first page that forbids something.
        List<String> mayPass = new ArrayList<>(ofSymptoms);
        lab.page().ifPresent(page -> mayPass.addAll(page.statements().keySet()));
        boolean kept = isNothing(reports.get(0), mayPass) && reports.stream().allMatch(Verification::isNextToNothing);
        String detail = reports.stream()
                .map(report -> report.subject() + " "
                        + report.reason().orElse(report.score().toString()))
                .collect(Collectors.joining(", "));
        return new Finding("an empty implementation gets 0 points, trivial ones get at most 5.0", kept, detail)
                .blaming(subjects.kit().trivial(lab), "grade these folders, and let the checks that pass demand more");
    }

    private static boolean isNextToNothing(GradeReport report) {
        return report.verdict() == Verdict.GRADED && report.score().compareTo(UNDESERVED_MAX) <= 0;
    }

    static boolean isNothing(GradeReport report, List<String> mayPass) {
        boolean nonePasses = report.allItems().stream()
                .flatMap(item -> item.checks().stream())
                .noneMatch(check -> check.passed() && !mayPass.contains(check.id()));
        return report.verdict() == Verdict.GRADED
                && nonePasses
                && report.score().equals(Points.ZERO);
    }

    private Finding reportsAgree() {
        List<GradeReport> reports = Stream.of(starterOrElseReference(), reference, mutant(0))
                .map(this::explained)
                .toList();
        GradeReport withoutPoints = explaining.ungradable(
                new Ungradable(Verdict.NOT_COMPILED, starter.argument(), "a reason"),
                Isolation.NONE,
                SEED,
                Optional.empty());
        List<String> found = Stream.concat(reports.stream(), Agreement.ungraded(withoutPoints))
                .flatMap(report -> Agreement.disagreements(report).stream()
                        .map(one -> report.subject() + " " + report.verdict() + ": " + one))
                .toList();
        String detail = found.isEmpty() ? "the same numbers in each" : found.get(0);
        return new Finding("all report files of a grade agree", found.isEmpty(), detail);
    }

    private Finding sameBytesElsewhere() {
        List<String> different = Stream.of(reference, mutant(0))
                .flatMap(subject -> differentElsewhere(subject).stream())
                .toList();
        String detail = different.isEmpty() ? "equal" : "other bytes in " + String.join(" and ", different);
        return new Finding("a second JVM writes the same bytes", different.isEmpty(), detail);
    }

    private List<String> differentElsewhere(Subject subject) {
        doing.accept(subject.argument() + " in a second JVM");
        Map<String, byte[]> elsewhere = SecondJvm.files("grade", subject.argument(), "--seed", Long.toString(SEED));
        Optional<FileSelection> files = subject == reference
                ? Optional.empty()
                : StarterCode.of(subjects.kit(), lab).selectionOf(Ungradable.orFault(subject::sources));
        GradeReport here = new LearnersView(false, true).of(asInCourse(subject).withFiles(files));
        int hints = Labs.of(lab.id()).terms().hints().orElse(1);
        return ReportFiles.ofGrade(here, ReplayCommands.ofUser(subject.argument()), hints).entrySet().stream()
                .filter(file -> !Arrays.equals(file.getValue().getBytes(UTF_8), elsewhere.get(file.getKey())))
                .map(file -> subject.argument() + " " + file.getKey())
                .toList();
    }

    private Finding sameInBothIsolations() {
        int grades = Math.min(1 + seeds / SEEDS_FOR_ONE_COSTLY, COSTLY_MAX);
        List<String> different = new ArrayList<>();
        try (IsolatedSubjects isolated = IsolatedSubjects.start()) {
            for (int done = 0; done < grades; done++) {
                doing.accept("pair of grades " + (done + 1) + " of " + grades);
                // By turns, so that reports with failures are compared too.
                Subject subject = done % 2 == 0 ? reference : mutant(done / 2);
                if (!hasSameReportIn(isolated, subject.sources(), SEED + done)) {
                    different.add(subject.argument() + " with seed " + (SEED + done));
                }
            }
        } catch (Ungradable why) {
            throw why.asFault();
        }
        String detail = different.isEmpty() ? grades + " grades compared" : "not for " + String.join(", ", different);
        return new Finding("reports are the same with each isolation", different.isEmpty(), detail);
    }

    /** Whether the reports here and in the sandbox are the same. Where chance is the mistake, even two from here differ. */
    boolean hasSameReportIn(IsolatedSubjects isolated, SubjectSources sources, long seed) throws Ungradable {
        String report = json(subjects.load(sources), seed);
        return report.equals(json(isolated.load(sources), seed)) || !report.equals(json(subjects.load(sources), seed));
    }

    private String json(LoadedSubject loaded, long seed) {
        try (loaded) {
            GradeReport report = explaining.grade(loaded, seed, Optional.empty());
            return JsonReport.of(report.withIsolation(Isolation.NONE));
        }
    }

    /** The report with every failure explained; two promises are about the same ones. */
    private GradeReport explained(Subject subject) {
        doing.accept(subject.argument());
        return explained.computeIfAbsent(subject, name -> explaining.grade(load(name), SEED, Optional.empty()));
    }

    /** The second JVM runs {@code kit grade}, which follows the course's settings. */
    private GradeReport asInCourse(Subject subject) {
        return ActiveCourse.settings().isEmpty()
                ? explained(subject)
                : new Grader(CheckCatalogue.of(Labs.of(lab.id())), SuiteSettings.explaining())
                        .grade(load(subject), SEED, Optional.empty());
    }

    /** One whose report has failures in it. */
    private Subject mutant(int number) {
        return mutants.isEmpty() ? starterOrElseReference() : subjects.mutant(mutants.get(number % mutants.size()));
    }

    private LoadedSubject load(Subject subject) {
        return Ungradable.orFault(() -> subjects.load(subject.sources()));
    }

    private LoadedSubject load(SubjectSources sources) {
        doing.accept(sources.name());
        return Ungradable.orFault(() -> subjects.load(sources));
    }
}
