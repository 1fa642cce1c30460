package gossipkit.grading.mutation;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The outcomes of checks on one mutant with one seed. No points are stored, so they stay valid if the marking changes.
 *
 * @param checks each check's outcome, and the rule that it names, as in {@code FAILED M1} or {@code FAILED M1 symptom};
 *     or the rows that earn points, as in {@code FAILED +3}. A check that is not listed counts as passed
 * @param first the first failure of the mutant's report, if it was graded as a whole and has one
 */
public record MutantFailures(
        Map<String, String> checks,
        Optional<FirstFailure> first,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean notCompiled) {

    static final MutantFailures NOT_COMPILED = new MutantFailures(Map.of(), Optional.empty(), true);
    static final MutantFailures NONE = new MutantFailures(Map.of(), Optional.empty(), false);

    private static final String SYMPTOM = " symptom";

    /** The same outcome for each of those checks. */
    static MutantFailures of(Stream<String> checks, Outcome outcome) {
        Map<String, String> outcomes = new LinkedHashMap<>();
        checks.forEach(id -> outcomes.put(id, outcome.toString()));
        return new MutantFailures(outcomes, Optional.empty(), false);
    }

    static MutantFailures of(List<CheckReport> reports, Optional<FirstFailure> first) {
        Map<String, String> checks = new LinkedHashMap<>();
        for (CheckReport check : reports) {
            Optional<String> rule = check.message()
                    .map(Message::failure)
                    .flatMap(failure -> failure.rule().map(id -> " " + id + (failure.symptom() ? SYMPTOM : "")));
            checks.put(
                    check.id(),
                    check.outcome() + rule.orElse(check.earningRows() > 0 ? " +" + check.earningRows() : ""));
        }
        return new MutantFailures(checks, first, false);
    }

    /** Adds later outcomes, which replace those of the same checks. */
    MutantFailures plus(MutantFailures later) {
        Map<String, String> merged = new LinkedHashMap<>(checks);
        merged.putAll(later.checks);
        return new MutantFailures(merged, later.first.or(() -> first), notCompiled || later.notCompiled);
    }

    /** Lists the outcome of each of those checks, which have all run, in their order. */
    MutantFailures after(List<CheckInfo> run) {
        return of(run.stream().map(CheckInfo::id), Outcome.PASSED).plus(this);
    }

    /** The outcomes of those checks, in their order. */
    MutantFailures only(List<CheckInfo> wanted) {
        Map<String, String> chosen = new LinkedHashMap<>();
        wanted.forEach(check -> chosen.compute(check.id(), (id, none) -> checks.get(id)));
        return new MutantFailures(chosen, first, notCompiled);
    }

    /** Those of the checks that have no listed outcome. */
    List<CheckInfo> missing(List<CheckInfo> wanted) {
        return wanted.stream()
                .filter(check -> !notCompiled && !checks.containsKey(check.id()))
                .toList();
    }

    /** The ids of the tasks' checks in which the mutant fails, crashes or exceeds a limit. */
    List<String> killers() {
        return idsWith(Outcome.FAILED, Outcome.CRASHED, Outcome.TIMED_OUT);
    }

    /** The killers, except checks that only stop the mutant at a limit. Points for learners' tests depend on these. */
    public List<String> failed() {
        return idsWith(Outcome.FAILED, Outcome.CRASHED);
    }

    boolean fails(CheckInfo check) {
        return outcome(check.id()) != Outcome.PASSED;
    }

    List<String> idsWith(Outcome... outcomes) {
        return checks.keySet().stream()
                .filter(id -> !CheckInfo.taskOf(id).equals(Item.GUARANTEES.id()))
                .filter(id -> List.of(outcomes).contains(outcome(id)))
                .toList();
    }

    /** The mutant's grade in the lab of that catalogue. It has no messages. */
    GradeReport grade(CheckCatalogue catalogue) {
        Lab lab = catalogue.lab();
        Stream<CheckInfo> dropped = lab.items().stream().flatMap(catalogue::dropped);
        List<CheckResult> results = Stream.concat(catalogue.checks().stream(), dropped)
                .map(this::result)
                .toList();
        GradeHeader header = new GradeHeader(KitVersion.text(), lab, "", OptionalLong.empty(), Isolation.NONE);
        return new GradeReport(header, Verdict.GRADED, Optional.empty(), List.of(), "")
                .with(Rubric.items(lab, results, Optional.empty()), Rubric.bonus(lab, results))
                .withGuarantees(catalogue.guarantees().stream()
                        .map(this::result)
                        .map(CheckReport::of)
                        .toList());
    }

    private CheckResult result(CheckInfo check) {
        String[] words = checks.getOrDefault(check.id(), "").split(" ", 2);
        return words.length == 1
                ? CheckResult.of(check, outcome(check.id()))
                : CheckResult.of(check, outcome(check.id()), failure(words[1]));
    }

    private static Failure failure(String detail) {
        if (detail.startsWith("+")) {
            return Failure.of("").withRows(Integer.parseInt(detail));
        }
        Failure failure = Failure.ofRule(detail.replace(SYMPTOM, ""), "", "", Optional.empty());
        return detail.endsWith(SYMPTOM) ? failure.asSymptom() : failure;
    }

    private Outcome outcome(String id) {
        return checks.containsKey(id) ? Outcome.valueOf(checks.get(id).split(" ")[0]) : Outcome.PASSED;
    }
}
