package gossipkit.grading.core.grade;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.List;
import java.util.Optional;

/**
 * Runs the bonus checks, after and apart from those of the base: whatever goes wrong in them costs the base nothing.
 */
final class BonusRun {

    private final CheckCatalogue catalogue;
    private final Suite suite;

    /**
     * What came of a subject's bonus.
     *
     * @param suite one result for each bonus check that ran, even a dropped one; none if there is no bonus to speak of
     * @param problem why it could not be graded, if there is one that could not
     */
    record Result(SuiteResult suite, Optional<String> problem) {

        /** There is none, or none that anybody has begun to write. */
        static final Result NONE = without(Optional.empty());

        static Result without(Optional<String> problem) {
            return new Result(SuiteResult.of(List.of()), problem);
        }
    }

    BonusRun(CheckCatalogue catalogue, Suite suite) {
        this.catalogue = catalogue;
        this.suite = suite;
    }

    /**
     * The essential checks first: if these find the starter as it came, that is all.
     *
     * @param progress told about each check that has ended, those of the base before it counted
     */
    Result of(LoadedSubject subject, long seed, Progress progress) {
        if (subject.bonus().usable().isEmpty()) {
            return Result.without(subject.bonus().problem());
        }
        if (isStarter(subject)) {
            return Result.NONE;
        }
        try {
            int before = catalogue.base().size() + catalogue.guarantees().size();
            SuiteResult essential = suite.run(subject, seed, catalogue.bonusEssentials(), after(before, progress));
            if (isUntouched(essential.checks(), subject)) {
                return Result.NONE;
            }
            List<CheckInfo> rest = catalogue.bonus().stream()
                    .filter(check -> !check.essential())
                    .toList();
            before += catalogue.bonus().size() - rest.size();
            SuiteResult others = suite.run(subject, seed, rest, after(before, progress));
            Optional<String> impure =
                    Grader.findForbidden(subject.bonus().usable().get(), subject.lab());
            SuiteResult both = SuiteResult.of(List.of(essential, others));
            return impure.isPresent() ? Result.without(impure) : new Result(both, Optional.empty());
        } catch (GraderFault fault) {
            return Result.without(Optional.of("the grader itself failed: " + fault.told()));
        }
    }

    /** What is to say of the bonus, if nothing but that item is graded. */
    static Result alone(LoadedSubject subject, Item item) {
        Bonus<Instances> bonus = subject.bonus();
        return item.bonus() && bonus.usable().isEmpty()
                ? Result.without(bonus.problem()
                        .or(() -> subject.lab().bonus().map(part -> "there is no " + part.className())))
                : Result.without(bonus.usable()
                        .filter(any -> item.bonus())
                        .flatMap(usable -> Grader.findForbidden(usable, subject.lab())));
    }

    private Progress after(int before, Progress progress) {
        return (done, total) -> progress.ended(
                before + done,
                catalogue.checks().size() + catalogue.guarantees().size());
    }

    /**
     * Whether the bonus class is the starter's, apart from comments and layout. The checks cannot tell: a starter that
     * passes its calls on to the first class may pass some of them. The kit knows the starter by a checksum.
     */
    private static boolean isStarter(LoadedSubject subject) {
        String checksums = "/gossipkit/tests/" + subject.lab() + "/bonus-starter.sha256";
        String file = subject.lab().bonus().orElseThrow().file();
        return BonusRun.class.getResource(checksums) != null
                && subject.origin()
                        .map(origin -> origin.sources().files().get(file))
                        .map(BonusRun::checksum)
                        .filter(Resource.text(BonusRun.class, checksums)::contains)
                        .isPresent();
    }

    /** Leaves out the package and the imports, which editors and the grader rearrange. */
    static String checksum(String source) {
        String code = String.join(" ", JavaLexer.tokens(source));
        return new Sha256()
                .add(code.replaceAll("\\b(package|import) [^;]*; ", ""))
                .hex();
    }

    /** Nobody has begun with it as long as the calls that the first class does not have are not written. */
    private boolean isUntouched(List<CheckResult> essential, LoadedSubject subject) {
        List<String> calls = catalogue.lab().bonus().orElseThrow().calls();
        return essential.stream().noneMatch(CheckResult::passed)
                && essential.stream()
                        .filter(result -> calls.contains(result.check().item().id()))
                        .allMatch(result ->
                                result.failure().flatMap(Failure::todo).isPresent()
                                        || hasStub(subject, result.check().item()));
    }

    /** A bug in the first class can end a check before it reaches the TODO of the bonus. */
    private static boolean hasStub(LoadedSubject subject, Item task) {
        return subject.origin().stream()
                .flatMap(origin -> origin.sources().files().values().stream())
                .anyMatch(source -> StarterTodo.isThrownIn(source, task.task()));
    }
}
