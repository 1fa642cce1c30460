package gossipkit.grading.importer;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the tests of an imported lab that give points for no work: they are empty or need no learner's class. */
public final class FreeTests {

    private final Lab lab;
    private final TrialRunner runner;
    private final LinkedSubject givenClasses;
    private final CallLimits limits;

    FreeTests(TrialRunner runner, CompiledSubject reference, int limitFactor) {
        SortedMap<String, byte[]> given = new TreeMap<>(reference.classes());
        reference.writtenClasses().forEach(given::remove);
        this.lab = reference.lab();
        this.runner = runner;
        this.givenClasses = runner.link(reference.with(given));
        this.limits = CallLimits.times(limitFactor);
    }

    /** A warning if an imported lab gives points for tests that need no work, or if its tests cannot be run. */
    public static Optional<String> warning(Lab lab, Subjects subjects) {
        if (!lab.isImported()) {
            return Optional.empty();
        }
        try (CheckSandbox sandbox = new CheckSandbox(lab);
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            CompiledSubject reference = subjects.compile(subjects.reference(lab).sources());
            FreeTests free = new FreeTests(new TrialRunner(subjects, process), reference, lab.limitFactor());
            CheckCatalogue all = CheckCatalogue.of(lab);
            return all.checks().stream()
                    .filter(check -> PointShares.of(check, all) > 0)
                    .filter(check -> free.isEmpty(check) || free.passesWithoutLearner(check))
                    .map(CheckInfo::id)
                    .reduce((ids, id) -> ids + ", " + id)
                    .map(
                            ids -> "these tests of " + lab
                                    + " earn points, but are empty or pass without the learner's classes: " + ids
                                    + ". In " + subjects.kit().card(lab)
                                    + ", give each the weight 0. If a task has no other test, remove it and give its points to other tasks");
        } catch (Ungradable | UsageError | GraderFault e) {
            return Optional.of(
                    "the tests of " + lab + " were not tried without the learner's classes: " + e.getMessage());
        }
    }

    /** Whether the check passes (with seed 1) on the given files alone, and tests no constant of the learner's. */
    boolean passesWithoutLearner(CheckInfo check) {
        return runner.run(givenClasses, check, 1, limits).ending().kind() == CheckAnswer.Kind.PASSED
                && !mayTestAConstant(check);
    }

    /** Whether the test's body is empty. {@link #passesWithoutLearner} misses it if the setup needs learner code. */
    boolean isEmpty(CheckInfo check) {
        List<MethodTree> overloads = sourceOf(check).stream()
                .flatMap(text -> text.nodes().stream())
                .map(TreePath::getLeaf)
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .filter(method -> method.getName().contentEquals(check.method().getName()))
                .toList();
        return !overloads.isEmpty()
                && overloads.stream()
                        .allMatch(method -> method.getBody() != null
                                && method.getBody().getStatements().isEmpty());
    }

    /** javac inlines constants, so a test of a learner's constant passes even without the learner's class. */
    private boolean mayTestAConstant(CheckInfo check) {
        Set<String> words = sourceOf(check)
                .map(text -> GraphSearch.from(List.of(check.method().getName()), text::wordsOfMembers))
                .orElse(Set.of());
        return lab.project().declarations().values().stream()
                .flatMap(bytes -> ClassFiles.parse(bytes).fields.stream())
                .anyMatch(field -> field.value != null && words.contains(field.name));
    }

    private Optional<JavaText> sourceOf(CheckInfo check) {
        String file = check.method().getDeclaringClass().getNestHost().getName().replace('.', '/') + ".java";
        return JavaText.parse(lab.project().tests(true).getOrDefault(file, ""));
    }
}
