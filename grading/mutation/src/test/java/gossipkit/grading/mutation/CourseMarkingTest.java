package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.report.InstructorReport;
import gossipkit.grading.mutation.report.LabAnalysis;
import gossipkit.grading.mutation.report.MatrixJson;
import gossipkit.grading.mutation.report.SchemaJson;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A mutant's status in a course is a query of its outcomes. The oracle grades each mutant alone in that course. */
class CourseMarkingTest {

    private final Equipment kit = Equipment.ofKit();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules: false",
                "passMark: 60",
                "points: {merge: 35, restart: 0}",
                "dropChecks: [compare.null-is-refused]",
                "guarantees: false",
                "classicMistakes: []",
                "maxIfNotPassed: 40",
                "parts: {code: 80, essay: 20}"
            })
    void eachSettingThatMovesAMarkChangesTheMarking(String setting) {
        assertThat(CourseMarking.of(CourseLabs.of("versions", setting))).isPresent();
    }

    @Test
    void aDeadlineAndHintsDoNot() {
        assertThat(CourseMarking.of(CourseLabs.of("versions", "deadline: 2031-03-01, hints: 1")))
                .isEmpty();
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"false, 37", "page, 92"})
    void soManyMutantsLosePointsOrThePassInAShortLabOfSwim(String rules, int losing) {
        Lab lab = CourseLabs.of("swim", "rules: " + rules);
        List<KnownMutant> mutants =
                KnownMutants.ofBase(KnownMutants.of(lab, kit.mutants().get()));
        Optional<Score> score = marked(lab, matrixOf(lab, mutants), mutants).losingPoints();

        assumeTrue(score.isPresent(), "the record is stale: run grading/kit mutants --record");
        assertThat(score).contains(new Score(losing, 107));
    }

    @Test
    @Tag("ci")
    void eachMutantOfAShortLabCitesASentenceOfItsPage() {
        Lab lab = CourseLabs.of("swim", "rules: page");

        List<KnownMutant> mutants = new CourseLab(kit.kit(), lab).mutants();

        assertThat(mutants)
                .extracting(KnownMutant::id, mutant -> CheckInfo.taskOf(mutant.rule()))
                .contains(
                        tuple("changes-are-reported-twice", "bootstrap"),
                        tuple("tombstones-are-forgotten-at-once", "dead_transition"),
                        tuple("no-indirect-probe", "indirect_probe"));
        assertThat(mutants)
                .noneMatch(mutant -> mutant.id().equals("a-null-seed-is-skipped"))
                .map(KnownMutant::rule)
                .hasSizeGreaterThan(90)
                .allMatch(check -> lab.statement(check).isPresent());
    }

    @Test
    @Tag("ci")
    void aFewWrittenMutantsGetWhatAGradeGives() throws Ungradable {
        Lab lab = CourseLabs.of("versions", "rules: false, points: {merge: 35, restart: 0}");

        assertThat(assertWrittenAsGraded(lab, 5)).contains(Status.KILLED, Status.SURVIVED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rumour   | 3 | rules: false
            versions | 3 | rules: false, guarantees: false, classicMistakes: []
            versions | 2 | dropChecks: [delete.any-history-with-deletes]
            """)
    @Tag("weekly")
    void moreWrittenMutantsGetWhatAGradeGives(String name, int step, String settings) throws Ungradable {
        assertThat(assertWrittenAsGraded(CourseLabs.of(name, settings), step)).contains(Status.KILLED);
    }

    @Test
    @Tag("weekly")
    void someMutantsOfThePageGetWhatAGradeGives() throws Ungradable {
        assertThat(assertWrittenAsGraded(CourseLabs.of("swim", "rules: page"), 7))
                .contains(Status.KILLED, Status.SURVIVED);
    }

    @Test
    @Tag("weekly")
    void theReportOfAShortLabNamesOnlyItsChecks() {
        Lab lab = CourseLabs.of("swim", "rules: page");
        Lab whole = Labs.whole("swim");
        LabAnalysis analysis = new LabAnalysis(
                kit.kit(),
                PitTarget.reference(whole, kit.kit()).sources(),
                KnownMutants.of(whole, kit.mutants().get()),
                runOf(whole));
        analysis.add(CourseMarking.of(lab).orElseThrow(), this::runOf);
        CheckCatalogue ofCourse = CheckCatalogue.of(lab);

        InstructorReport report =
                analysis.report(new PitFindings(PitOutcome.missing("reference", false), List.of()), Progress.NONE);

        for (String json : List.of(MatrixJson.of(report.matrix()), SchemaJson.of(report))) {
            assertThat(Json.MAPPER.readTree(json).findValues("killedBy").stream()
                            .flatMap(JsonNode::valueStream))
                    .isNotEmpty()
                    .allMatch(check -> ofCourse.check(check.asString()).isPresent());
        }
        assertThat(report.matrix().checks())
                .map(CheckKills::check)
                .anyMatch(lab::isPageProperty)
                .allMatch(check -> ofCourse.check(check).isPresent());
        assertThat(report.classics())
                .allMatch(classic -> ofCourse.check(classic.killerText()).isPresent());
        assertThat(report.matrix().mutants()).allMatch(result -> result.passes().isPresent());
        assertThat(report.unguarded()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rules: false, points: {merge: 35, restart: 0}", "dropChecks: [delete.any-history-with-deletes]"
            })
    @Tag("weekly")
    void eachMutantOfPitGetsWhatAGradeGives(String settings) throws Ungradable {
        Lab lab = CourseLabs.of("versions", settings);
        CheckCatalogue whole = CheckCatalogue.of(Labs.whole(lab.id()));
        PitMarking marking = new PitMarking(CourseMarking.of(lab).orElseThrow(), whole, whole);
        SubjectSources reference = PitTarget.reference(whole.lab(), kit.kit()).sources();
        PitRun run = new PitRun(kit.subjects(), reference);
        List<PitMutation> tried =
                run.run(whole, 0, Integer.MAX_VALUE, Progress.NONE).mutations();
        List<PitMutation> decided =
                run.decide(marking, tried, 0, tried.size(), Progress.NONE).mutations();
        PitMutants mutants = new PitMutants(kit.subjects().compileWithoutGate(reference));

        assertThat(decided).hasSameSizeAs(mutants.details());
        for (int number = 0; number < decided.size(); number++) {
            try (LoadedSubject mutant = kit.subjects().load(mutants.mutant(number))) {
                GradeReport grade = kit.outcomes(lab).grade(mutant, 1, Optional.empty());
                PitMutation mutation = decided.get(number);

                assertThat(!mutation.isUnchanged() && marking.marked(mutation).isKilled())
                        .as(mutation.entry())
                        .isEqualTo(!grade.hasFullScore() || !grade.passed());
            }
        }
    }

    /** Returns the statuses of the mutants. {@code step} chooses each, every second, and so on. */
    private List<Status> assertWrittenAsGraded(Lab lab, int step) throws Ungradable {
        List<KnownMutant> all = KnownMutants.of(lab, kit.mutants().get());
        List<KnownMutant> mutants =
                all.stream().filter(mutant -> all.indexOf(mutant) % step == 0).toList();
        IncrementalMatrix whole = matrixOf(lab, mutants);
        List<MutantResult> results = marked(lab, whole, mutants).of(whole.complete(Progress.NONE), Progress.NONE);
        List<String> forTests = new CourseLab(kit.kit(), lab)
                .mutants().stream().map(KnownMutant::id).toList();
        for (MutantResult result : results) {
            try (LoadedSubject mutant = kit.subjects().load(result.mutant().argument())) {
                GradeReport grade = kit.outcomes(lab).grade(mutant, 1, Optional.empty());
                boolean loses = !grade.hasFullScore()
                        || !grade.passed()
                        || result.mutant().bonus() && !grade.isPerfect();

                assertThat(result.score()).as(result.mutant().id()).isEqualTo(grade.score());
                assertThat(result.status() == Status.KILLED)
                        .as(result.mutant().id())
                        .isEqualTo(loses);
                assertThat(result.passes()).as(result.mutant().id()).contains(grade.passed());
                assertThat(result.killedBy().isEmpty()).as(result.mutant().id()).isNotEqualTo(loses);
                assertThat(result.killedBy())
                        .filteredOn(check -> lab.guarantee(check).isEmpty())
                        .isSubsetOf(grade.allFailures().stream()
                                .map(CheckReport::id)
                                .toList());
                if (!result.mutant().bonus()) {
                    assertThat(forTests.contains(result.mutant().id()))
                            .as(result.mutant().id())
                            .isEqualTo(loses);
                }
            }
        }
        return results.stream().map(MutantResult::status).toList();
    }

    private IncrementalMatrix matrixOf(Lab lab, List<KnownMutant> mutants) {
        return new IncrementalMatrix(kit.kit(), runOf(Labs.whole(lab.id())), mutants);
    }

    private MarkedMatrix marked(Lab lab, IncrementalMatrix whole, List<KnownMutant> mutants) {
        return new MarkedMatrix(CourseMarking.of(lab).orElseThrow(), whole, mutants, this::runOf);
    }

    private MutantRun runOf(Lab lab) {
        return new MutantRun(kit.subjects(), kit.grader(lab), 1, 1);
    }
}
