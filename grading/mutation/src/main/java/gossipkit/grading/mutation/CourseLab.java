package gossipkit.grading.mutation;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A lab as its course sets it, with the code that a kit has for it. Commands ask it for the mutants that count and for
 * the correct solutions, and ask its {@link Lab} for the checks and the words of the rules.
 */
public record CourseLab(KitFolder kit, Lab lab) {

    /** The reference, and then its variants, named for a reader. */
    public List<SubjectSources> solutions() {
        Subjects subjects = new Subjects(kit);
        SubjectSources reference = Ungradable.orFault(() -> subjects.find(lab, kit.solution(lab)));
        Stream<SubjectSources> variants = Samples.variants(lab, kit, subjects).stream()
                .map(variant -> variant.named("the variant " + variant.name()));
        return Stream.concat(Stream.of(reference.named("the reference")), variants)
                .toList();
    }

    /**
     * The mutants of the exercise that lose points or the pass in this course, in the catalogue's order. Each cites the
     * rule that it breaks as learners know it. Runs the checks whose outcomes are neither recorded nor cached.
     */
    public List<KnownMutant> mutants() {
        List<KnownMutant> ofTasks = KnownMutants.ofGradedTasks(lab, new KnownMutants(kit).list());
        if (Files.exists(kit.citedRules())) {
            // A package has only the mutants that count, and no time to grade them again.
            JsonNode rules = Json.MAPPER.readTree(kit.citedRules());
            return ofTasks.stream()
                    .map(mutant -> mutant.withRule(rules.required(mutant.id()).asString()))
                    .toList();
        }
        return CourseMarking.of(lab)
                // In another reference, the change of a mutant may have no effect.
                .filter(marking -> marking.hasFreeChecks() || ActiveCourse.changesReference(lab.id()))
                .map(marking -> costing(ofTasks, marking))
                .orElse(ofTasks);
    }

    /** The text of {@link KitFolder#citedRules} for a package with those mutants. */
    public static String citedRules(List<KnownMutant> mutants) {
        ObjectNode rules = Json.MAPPER.createObjectNode();
        mutants.forEach(mutant -> rules.put(mutant.id(), mutant.rule()));
        return JsonText.of(rules);
    }

    /** The lab whose outcomes are recorded and cached. It has all tasks, so that they stay valid if one is dropped. */
    public Lab recorded() {
        return Labs.wholeInMarkingOf(lab);
    }

    MutantRun run() {
        Grader grader = new Grader(CheckCatalogue.of(recorded().with(lab.java())), SuiteSettings.outcomesOnly());
        return new MutantRun(new Subjects(kit), grader, FailureRecord.SEED, 1);
    }

    OutcomeStore cacheOf(MutantRun run) {
        return new OutcomeStore(ResultStore.inCache(kit, lab, "graded mutants"), run, FailureRecord.SEED);
    }

    private List<KnownMutant> costing(List<KnownMutant> mutants, CourseMarking marking) {
        MutantRun run = run();
        FailureRecord record = new FailureRecord(kit.failures(lab), run);
        OutcomeStore cache = cacheOf(run);
        Map<Boolean, List<CheckInfo>> byRecord =
                run.catalogue().base().stream().collect(Collectors.partitioningBy(FailureRecord::covers));
        List<List<CheckInfo>> cheapestFirst =
                List.of(byRecord.get(true), byRecord.get(false), CourseMarking.guaranteesOf(marking.graded()));
        List<KnownMutant> costing = new ArrayList<>();
        for (KnownMutant mutant : mutants) {
            MutantFailures recorded = record.find(mutant)
                    .map(found -> found.after(byRecord.get(true)))
                    .orElse(MutantFailures.NONE);
            cheapestFirst.stream()
                    .map(checks -> recorded.only(checks).plus(cache.of(mutant, recorded.missing(checks))))
                    .map(marking::killersIn)
                    .filter(killers -> !killers.isEmpty())
                    .findFirst()
                    .map(killers -> killers.stream()
                            .flatMap(id -> marking.graded().check(id).stream())
                            .toList())
                    .ifPresent(killers -> costing.add(cite(mutant, killers)));
        }
        return costing;
    }

    /**
     * On a first page, the mutant breaks the sentence of a check that kills it. That is the first one that names the
     * mutant's detailed rule, or else the first.
     */
    private KnownMutant cite(KnownMutant mutant, List<CheckInfo> killers) {
        return killers.stream()
                .filter(check -> lab.statement(check.id()).isPresent())
                .min(Comparator.comparing(check -> !check.isAbout(mutant.rule())))
                .map(check -> mutant.withRule(check.id()))
                .orElse(mutant);
    }
}
