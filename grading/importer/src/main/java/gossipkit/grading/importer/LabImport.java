package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.course.CourseLayout;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.JavaSetting;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.importer.building.HandoutDraft;
import gossipkit.tests.Checks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOFunction;

/**
 * Runs {@code lab import}: makes a lab from a teacher's project (the <i>exercise</i>), or updates such a lab. The lab
 * is built and tested in a temporary folder, and written into the course only at the end.
 */
public final class LabImport {

    private final CourseFolder course;
    private final String lab;
    private final Path target;
    private final LabBackups backups;
    private final JavaRelease release;
    private final TestsOnlyPassMark passMark;
    private final Consumer<String> progress;
    private Optional<IOFunction<Path, HandoutDraft>> handoutOf = Optional.empty();

    /** Throws a {@link UsageError} if no lab of a course can have that name. */
    public LabImport(
            CourseFolder course, String lab, TestsOnlyPassMark.Estimator estimator, Consumer<String> progress) {
        if (!lab.matches(LabName.REGEX)) {
            throw new UsageError("\"" + lab + "\" cannot be the name of a lab: " + LabName.RULE);
        } else if (Labs.namesOfKit().contains(lab) || CourseLayout.SHARED.contains(lab)) {
            throw new UsageError("the kit uses the name " + lab + " itself: choose another name");
        }
        this.course = course;
        this.lab = lab;
        this.target = course.labs().resolve(lab);
        this.backups = new LabBackups(target);
        String settings = Files.exists(course.settings()) ? TextFile.read(course.settings()) : "";
        this.release = new JavaSetting(course.settings().toString(), settings).of(lab);
        this.passMark = new TestsOnlyPassMark(course, estimator);
        this.progress = progress;
    }

    /** Imports the exercise, and returns a summary for the user. After a {@link UsageError}, nothing is written. */
    public String from(Path folder, ImportOptions options) {
        if (Files.exists(target)) {
            throw new UsageError(target + " exists already: add --update, or choose another name");
        }
        return run(folder, options);
    }

    /** Imports the folder, or else the lab's own copy, and keeps the teacher's settings. A failure changes nothing. */
    public String update(Optional<Path> folder, ImportOptions options) {
        if (!Files.exists(target)) {
            throw new UsageError("there is no lab " + target + " to update: correct its name, or leave out --update");
        }
        return run(folder.orElse(target.resolve("project")), options);
    }

    /** Makes this import try the lab's handout before it writes. {@code handoutOf} gets the folder of a lab. */
    public LabImport tryingHandout(IOFunction<Path, HandoutDraft> handoutOf) {
        this.handoutOf = Optional.of(handoutOf);
        return this;
    }

    private String tryHandout(Path staging, Path exercise) throws IOException {
        if (handoutOf.isEmpty()) {
            return "";
        }
        progress.accept("trying the handout");
        return new HandoutTrial(staging, exercise, handoutOf.get().apply(staging), release)
                .text(SearchPath.ofThisProcess());
    }

    private String run(Path folder, ImportOptions options) {
        TemporaryFolder work = TemporaryFolder.create("import");
        Path staging = work.path().resolve(lab);
        try (work) {
            progress.accept("compiling");
            EarlierLab earlier = new EarlierLab(course, lab);
            CompiledExercise exercise =
                    new CompiledExercise(new ExerciseFolder(folder, options, earlier), options, earlier, release);
            LabDraft draft = new LabDraft(lab, exercise, options, earlier);
            PointShares.requirePointsForEach(draft.tasks());
            draft.writeTo(staging);
            ImportSummary summary = completeDraft(draft, staging, options, earlier);
            String contents = summary.text();
            if (summary.checks().lab().isTestsOnly()) {
                progress.accept("choosing the pass mark");
                contents += passMark.write(summary.checks().lab(), draft.yaml(), staging);
            }
            String text = earlier.exists()
                    ? "Updated the lab " + lab + " in " + target + "\n\n" + contents + "\n"
                            + new LabChanges(
                                            earlier,
                                            draft,
                                            summary.checks(),
                                            summary.trial().leftOut().keySet())
                                    .text(staging, backups.newest())
                    : "Wrote the lab " + lab + " to " + target + "\n\n" + contents;
            String lists = new HandoutSummary(draft).text();
            String handout = tryHandout(staging, folder);
            install(staging);
            return text + lists + summary.starterWarning() + handout;
        } catch (UsageError refused) {
            String message = refused.getMessage()
                    .replace(staging.resolve("project").toString(), folder.toString())
                    .replace(staging.toString(), target.toString());
            throw new UsageError(
                    message + "\nNothing was written. grading/docs/IMPORTED-LABS.md says what an exercise may do.",
                    refused);
        } catch (IOException e) {
            throw new UsageError("cannot import " + folder + " into " + target + ": " + FileErrors.reason(e), e);
        }
    }

    /** Runs the tests, and adds what follows from them: points, limits, the pass mark and mutants. */
    private ImportSummary completeDraft(LabDraft draft, Path folder, ImportOptions options, EarlierLab earlier)
            throws IOException {
        LabYaml yaml = draft.yaml();
        excludeChecks(options.excluded(), draft, folder);
        DisabledTests disabled = DisabledTests.settle(draft, options, folder, () -> referenceIn(folder));
        Lab tried = ProjectBuild.lab(sourcesIn(folder), release);
        List<CheckInfo> checks = new ArrayList<>(checksOf(tried));
        LabTrial.Result trial =
                earlier.exists() ? trial(tried, draft, folder) : trialWithLocaleFallback(tried, draft, folder);
        trial.leftOut().putAll(disabled.leftOut());
        checks.removeIf(check -> !trial.checks().contains(check.id()));
        if (checks.isEmpty()) {
            throw draft.roles()
                    .mainClass()
                    .refusal("is used by no test that counts. Add one that is not disabled, and that needs this class");
        }
        yaml.record(trial, tried);
        GraderAnnotations annotations =
                new GraderAnnotations(draft.roles().exercise().compilationOfTests(), checks);
        PointShares points = new PointShares(yaml.card(), checks, annotations, trial.rows());
        if (earlier.exists()) {
            points.keep(draft.tasks(), earlier.checks(), disabled.enabled());
        } else {
            points.share(draft.tasks());
        }
        Files.writeString(folder.resolve("lab.yaml"), yaml.card().text());
        CheckCatalogue catalogue = CheckCatalogue.of(ProjectBuild.lab(sourcesIn(folder), release));
        ImportSummary summary =
                new ImportSummary(draft, catalogue, trial, annotations.unread(), points.overruledIn(catalogue.lab()));
        if (tried.isTestsOnly()) {
            if (!earlier.exists()) {
                trial.mutants().requireSomeForOwnTests();
            }
        } else if (Math.round(summary.starterScore()) == PointShares.ALL) {
            throw draft.roles()
                    .mainClass()
                    .refusal("gets all points as a starter, so learners would have nothing to do."
                            + " Add a test, or name a starter that has less with --starter."
                            + " If learners write only tests, add --tests-only");
        } else if (!earlier.exists()) {
            yaml.card().put("passMark", PointShares.passMark(summary.starterScore()));
            Files.writeString(folder.resolve("lab.yaml"), yaml.card().text());
        }
        progress.accept("grading the reference");
        ReferenceGrade.requireAllPoints(catalogue, draft.roles().with(FileRole.LEARNER));
        Path mutants = Files.createDirectories(folder.resolve("mutants"));
        for (Map.Entry<String, String> diff : trial.mutants().diffs().entrySet()) {
            if (!Files.exists(mutants.resolve(diff.getKey() + ".diff"))) {
                Files.writeString(mutants.resolve(diff.getKey() + ".diff"), diff.getValue());
            }
        }
        return summary;
    }

    /** If the trial fails with the default locale en-US, retries it with the locale en. */
    private LabTrial.Result trialWithLocaleFallback(Lab tried, LabDraft draft, Path folder) throws IOException {
        try {
            return trial(tried, draft, folder);
        } catch (UsageError withCountry) {
            draft.yaml().imported().put("locale", "en");
            draft.yaml().imported().remove("isolateTests");
            draft.writeCard(folder);
            try {
                return trial(ProjectBuild.lab(sourcesIn(folder), release), draft, folder);
            } catch (UsageError withoutCountry) {
                withCountry.addSuppressed(withoutCountry);
                throw withCountry;
            }
        }
    }

    /** Tests that disturb each other on the reference get a second trial, in which each runs alone. */
    private LabTrial.Result trial(Lab tried, LabDraft draft, Path folder) throws IOException {
        try {
            return LabTrial.run(
                    tried,
                    checksOf(tried),
                    classesThatMustCount(tried, draft.earlier()),
                    sourcesIn(folder).reference(),
                    folder.resolve("starter"),
                    draft.earlier().checks(),
                    progress);
        } catch (LabTrial.InterferingTests e) {
            draft.yaml().imported().put("isolateTests", true);
            draft.writeCard(folder);
            return trial(ProjectBuild.lab(sourcesIn(folder), release), draft, folder);
        } catch (UsageError failed) {
            throw new UsageError(failed.getMessage() + ImportSummary.possibleCauses(draft), failed);
        }
    }

    /** After the first import, the teacher decides which classes have a task. */
    private static List<Class<?>> classesThatMustCount(Lab tried, EarlierLab earlier) {
        return Stream.of(false, true)
                .flatMap(hidden -> tried.project().listed().classes(hidden).stream())
                .filter(type -> !earlier.exists() || type.getNestHost().isAnnotationPresent(Checks.class))
                .toList();
    }

    private SubjectSources referenceIn(Path folder) {
        ProjectSources sources = sourcesIn(folder);
        return new SubjectSources("the reference", ProjectBuild.lab(sources, release), sources.reference());
    }

    private ProjectSources sourcesIn(Path folder) {
        return ProjectSources.of(course, lab, folder);
    }

    /** Lists the checks of a draft. Unlike in a finished lab, a task may have no check. */
    private static List<CheckInfo> checksOf(Lab draft) {
        return new CheckCatalogue(draft, CheckCatalogue.shownClasses(draft), CheckCatalogue.hiddenClasses(draft))
                .checks();
    }

    private void excludeChecks(List<String> excluded, LabDraft draft, Path folder) throws IOException {
        List<String> names = new ArrayList<>(excluded);
        names.removeIf(draft.roles().exercise().folder()::has);
        names.removeAll(draft.yaml().imported().texts("leftOut"));
        if (names.isEmpty()) {
            return;
        }
        List<String> ids = checksOf(ProjectBuild.lab(sourcesIn(folder), release)).stream()
                .map(CheckInfo::id)
                .toList();
        for (String name : names) {
            if (!ids.contains(name)) {
                throw new UsageError("--exclude " + name + " names no file, class or check"
                        + NearestNames.orAll(name, ids, "the checks are"));
            }
        }
        draft.yaml().leaveOut(names);
        draft.writeCard(folder);
    }

    /** Copies the finished lab into the course, whole or not at all. An existing lab becomes the backup. */
    private void install(Path tried) throws IOException {
        Path labs = Files.createDirectories(course.labs());
        try (TemporaryFolder unfinished = new TemporaryFolder(Files.createTempDirectory(labs, "." + lab))) {
            Path whole = unfinished.path().resolve(lab);
            CodeSources.write(CodeSources.contents(tried, path -> true), whole);
            boolean replaces = Files.exists(target);
            if (replaces) {
                backups.moveLabHere();
            }
            try {
                Files.move(whole, target);
            } finally {
                if (replaces && !Files.exists(target)) {
                    Files.move(backups.newest(), target);
                }
            }
        }
    }
}
