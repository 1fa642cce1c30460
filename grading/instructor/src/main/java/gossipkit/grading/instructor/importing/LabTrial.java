package gossipkit.grading.instructor.importing;

import com.fasterxml.jackson.databind.ObjectMapper;
import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.FailureText;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Tries a lab that was just written. It runs in a process that has the lab on its class path. */
public final class LabTrial {

    private static final long SEED = 1;

    /** As many as {@code verify} uses for a mutant. */
    private static final int SEEDS = 4;

    private static final int MESSAGE_CHARS_MAX = 300;

    private final Equipment equipment;
    private final Subjects subjects;
    private final Lab lab;
    private final List<String> problems = new ArrayList<>();
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final SortedMap<String, String> diffs = new TreeMap<>();
    private final List<CheckInfo> checks = new ArrayList<>();
    private int mutations;

    /**
     * What came of it.
     *
     * @param problems why the exercise cannot be a lab; if there are any, the rest is incomplete
     * @param checks the ids of the tests that count
     * @param leftOut why each of the others does not, by its id
     * @param diffs the mutants that the tests kill, by id
     * @param mutations how many were tried
     */
    record Result(
            List<String> problems,
            List<String> checks,
            SortedMap<String, String> leftOut,
            SortedMap<String, String> diffs,
            int mutations) {

        static Result read(Path file) throws IOException {
            return new ObjectMapper().readValue(file.toFile(), Result.class);
        }
    }

    /** @param lab an imported one */
    public LabTrial(Equipment equipment, Lab lab) {
        this.equipment = equipment;
        this.subjects = equipment.subjects();
        this.lab = lab;
    }

    /** Writes the result into that file. */
    public void run(Path file) throws IOException {
        problems.addAll(lab.exercise().whatCannotCross());
        try {
            if (problems.isEmpty()) {
                tryAll();
            }
        } catch (Ungradable why) {
            if (why.verdict() == Verdict.GRADER_ERROR) {
                throw why.asFault();
            }
            problems.add(why.subject() + " cannot be graded: " + why.reason());
        }
        new ObjectMapper()
                .writeValue(
                        file.toFile(),
                        new Result(problems, checks.stream().map(CheckInfo::id).toList(), leftOut, diffs, mutations));
    }

    private void tryAll() throws Ungradable {
        CheckCatalogue catalogue;
        try {
            catalogue = new CheckCatalogue(lab, CheckCatalogue.shownClasses(lab), List.of());
        } catch (GraderFault sameId) {
            problems.add(sameId.getMessage() + ": give the two methods different names");
            return;
        }
        Grader grader = new Grader(catalogue, SuiteSettings.outcomesOnly());
        SubjectSources reference = subjects.reference(lab).sources().named("the reference");
        for (int seed = 0; seed < SEEDS && problems.isEmpty(); seed++) {
            requirePass(grader.grade(subjects.load(reference), SEED + seed, Optional.empty()), "");
        }
        if (problems.isEmpty()) {
            try (IsolatedSubjects isolated = equipment.isolated().get();
                    LoadedSubject loaded = isolated.load(reference)) {
                requirePass(grader.grade(loaded, SEED, Optional.empty()), " in the sandbox");
            }
        }
        if (problems.isEmpty()) {
            checksOf(grader.grade(subjects.load(subjects.starter(lab).sources()), SEED, Optional.empty()))
                    .filter(CheckReport::passed)
                    .forEach(check -> leftOut.put(
                            check.id(),
                            "it passes without calling " + lab.exercise().className()));
            catalogue.checks().stream()
                    .filter(check -> !leftOut.containsKey(check.id()))
                    .forEach(checks::add);
            findMutants(reference, grader);
        }
    }

    private void requirePass(GradeReport report, String where) {
        if (report.verdict() != Verdict.GRADED) {
            problems.add("the reference cannot be graded" + where + ": "
                    + report.reason().orElse(""));
            return;
        }
        checksOf(report).filter(check -> !check.passed()).forEach(check -> {
            if (check.outcome() == Outcome.NOT_RUN) {
                leftOut.put(check.id(), "it is skipped, or does not run to its end");
            } else {
                problems.add("the reference fails " + check.id() + where + ": "
                        + FailureText.reason(check, MESSAGE_CHARS_MAX));
            }
        });
    }

    private static Stream<CheckReport> checksOf(GradeReport report) {
        return report.items().stream().flatMap(item -> item.checks().stream());
    }

    private void findMutants(SubjectSources reference, Grader grader) throws Ungradable {
        Map<String, Integer> numbers = new HashMap<>();
        for (SourceMutations.Mutation mutation : SourceMutations.of(reference, subjects.compile(reference))) {
            SortedMap<String, String> files = new TreeMap<>(reference.files());
            files.put(mutation.file(), mutation.text());
            Optional<Item> killer =
                    load(new SubjectSources("a mutant", lab, files)).flatMap(mutant -> killerOf(mutant, grader));
            if (killer.isPresent()) {
                // Learners see ids and titles, so these must not name what is private.
                boolean isPublic = mutation.method().equals(lab.exercise().className())
                        || Stream.of(lab.exercise()
                                        .imported()
                                        .orElseThrow()
                                        .standIn()
                                        .getMethods())
                                .map(Method::getName)
                                .anyMatch(mutation.method()::equals);
                String place = mutation.method().equals(lab.exercise().className())
                        ? "a constructor"
                        : isPublic ? mutation.method() + "()" : "private code";
                String stem =
                        lab + "-" + CheckInfo.kebab(place.replaceAll("^a |\\(\\)| code", "")) + "-" + mutation.kind();
                String id = stem + "-" + numbers.merge(stem, 1, Integer::sum);
                List<String> header = List.of(
                        "id: " + id,
                        "title: " + mutation.what() + " in " + place,
                        "origin: pit",
                        "declared: " + killer.get().id(),
                        "wrong: PIT, in line " + mutation.line() + " of " + mutation.file() + ": "
                                + mutation.description());
                diffs.put(id, subjects.mutants().module().diff(id, header, reference.files(), files));
            }
        }
    }

    /** Empty if it does not compile, as when a {@code +} between strings has become a {@code -}. */
    private Optional<LoadedSubject> load(SubjectSources mutant) {
        try {
            LoadedSubject loaded = subjects.load(mutant);
            mutations++;
            return Optional.of(loaded);
        } catch (Ungradable why) {
            if (why.verdict() == Verdict.GRADER_ERROR) {
                throw why.asFault();
            }
            return Optional.empty();
        }
    }

    /** The item of the first check that kills it with each seed. */
    private Optional<Item> killerOf(LoadedSubject mutant, Grader grader) {
        return checks.stream()
                .filter(check -> LongStream.range(SEED, SEED + SEEDS)
                        .allMatch(seed ->
                                grader.firstKiller(mutant, seed, List.of(check)).isPresent()))
                .map(CheckInfo::item)
                .findFirst();
    }
}
