package gossipkit.grading.importer;

import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which disabled tests of a teacher's project count. Only the teacher knows whether those that the reference
 * passes should. The others never do, and are left out before they can disturb other tests.
 */
final class DisabledTests {

    /** The key in {@code lab.yaml} that says whether disabled tests count. Without it, the teacher has not chosen. */
    static final String KEY = "includeDisabled";

    private static final List<String> ANNOTATIONS = List.of("Disabled", "Ignore");

    private final SortedSet<String> passing = new TreeSet<>();
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final boolean wereIncluded;

    private DisabledTests(boolean wereIncluded) {
        this.wereIncluded = wereIncluded;
    }

    /**
     * Runs the disabled tests unless the teacher leaves them out, and updates {@code leftOut} in the draft.
     *
     * @param reference builds the lab as it is in the folder at that moment
     * @throws UsageError if the reference passes one, and the teacher has not chosen
     */
    static DisabledTests settle(LabDraft draft, ImportOptions options, Path folder, Supplier<SubjectSources> reference)
            throws IOException {
        Optional<Boolean> before = draft.earlier().includesDisabled();
        Optional<Boolean> include = options.includeDisabled().or(() -> before);
        DisabledTests tests = new DisabledTests(before.orElse(false));
        if (!include.orElse(true)
                || draft.roles().with(FileRole.TESTS, FileRole.PRIVATE).stream()
                        .allMatch(file -> Collections.disjoint(file.words(), ANNOTATIONS))) {
            return tests;
        }
        tests.listAsDisabled(folder.resolve("lab.yaml"), options.excluded());
        tests.tryOn(reference.get());
        if (include.isEmpty()) {
            tests.requireNonePassing();
        }
        // If the reference no longer passes a test that has counted, the trial must report that.
        tests.leftOut.keySet().removeAll(draft.earlier().checks());
        LabYamlEditor imported = draft.yaml().imported();
        imported.put(
                "leftOut",
                imported.texts("leftOut").stream()
                        .filter(id -> !tests.passing.contains(id))
                        .toList());
        draft.yaml().leaveOut(tests.leftOut.keySet());
        draft.writeCard(folder);
        return tests;
    }

    /** The ids of the disabled tests that count by a choice that is new in this import. */
    Set<String> enabled() {
        return wereIncluded ? Set.of() : passing;
    }

    /** For each disabled test that cannot count, the reason, by the test's id. */
    SortedMap<String, String> leftOut() {
        return leftOut;
    }

    /** Edits lab.yaml so that the lab lists its disabled tests, and JUnit skips them. */
    private void listAsDisabled(Path file, List<String> excluded) throws IOException {
        LabYamlEditor card = LabYamlEditor.of(Files.readString(file));
        LabYamlEditor imported = card.in("exercise").in("imported");
        imported.remove(KEY);
        if (!wereIncluded) {
            imported.put("leftOut", excluded);
        }
        Files.writeString(file, card.text());
    }

    private void tryOn(SubjectSources reference) {
        try (CheckSandbox sandbox = new CheckSandbox(reference.lab());
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            TrialRunner runner = new TrialRunner(new Subjects(), process);
            CompiledSubject asWritten = runner.subjects().compile(reference);
            LinkedSubject linked = runner.link(asWritten);
            // JUnit runs a marked test if the annotation is that of another version, or if a setting turns it off.
            tryEnabled(
                    CheckCatalogue.unverified(reference.lab()).checks().stream()
                            .filter(DisabledTests::isMarked)
                            .filter(check -> runner.alone(linked, check, 1, LabTrial.WIDEST_LIMITS) == Kind.SKIPPED)
                            .toList(),
                    runner,
                    asWritten.with(asWritten.checks().edited(Instrumentation::enabled)));
        } catch (Ungradable why) {
            throw LabTrial.refusal(why);
        }
    }

    private void tryEnabled(List<CheckInfo> disabled, TrialRunner runner, CompiledSubject reference) {
        CallLimits limits = LabTrial.WIDEST_LIMITS;
        FreeTests free = new FreeTests(runner, reference, 1);
        LinkedSubject together = runner.link(reference);
        for (CheckInfo check : disabled) {
            // Linked anew, since a subject is given up after a few tests have hung.
            Kind end = runner.alone(runner.link(reference), check, 1, limits);
            if (end.isFailure()) {
                // It may build on the earlier tests of its class.
                end = runner.run(together, check, 1, limits).ending().kind();
            }
            if (end != Kind.PASSED) {
                leftOut.put(check.id(), "it is disabled, and the reference does not pass it");
            } else if (free.isEmpty(check) || free.passesWithoutLearner(check)) {
                leftOut.put(check.id(), "it is disabled, and passes without any work");
            } else {
                passing.add(check.id());
            }
        }
    }

    /** Whether the test or a class around it has one of the {@link #ANNOTATIONS}, perhaps in a composed annotation. */
    static boolean isMarked(CheckInfo check) {
        List<AnnotatedElement> places = Stream.<AnnotatedElement>concat(
                        Stream.of(check.method(), check.type()), check.nested().stream())
                .toList();
        return GraphSearch.from(
                        places,
                        place -> Stream.of(place.getAnnotations())
                                .<AnnotatedElement>map(Annotation::annotationType)
                                .toList())
                .stream()
                .anyMatch(place -> place instanceof Class<?> type
                        && type.isAnnotation()
                        && ANNOTATIONS.contains(type.getSimpleName()));
    }

    private void requireNonePassing() {
        if (!passing.isEmpty()) {
            throw new UsageError("these tests are disabled, but the reference passes them:"
                    + passing.stream().map("\n  "::concat).collect(Collectors.joining())
                    + "\nAdd --include-disabled to count them, or --exclude-disabled to leave them out.");
        }
    }
}
