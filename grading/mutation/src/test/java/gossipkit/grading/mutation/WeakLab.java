package gossipkit.grading.mutation;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.PlainJunit;
import gossipkit.grading.importer.suggest.ComparedSubmissions;
import gossipkit.grading.importer.suggest.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An imported lab for the class {@code shop.Shop}, whose only test makes some calls and asserts nothing. */
final class WeakLab {

    static final String JUNIT_5 = "class ShopTest { @org.junit.jupiter.api.Test void test() throws Exception { %s } }";
    static final String JUNIT_4 =
            "public class ShopTest { @org.junit.Test public void test() throws Exception { %s } }";
    static final String JUNIT_3 =
            "public class ShopTest extends junit.framework.TestCase { public void test() throws Exception { %s } }";

    private static final String HEAD = "package shop; import java.util.*; ";

    private final Path folder;
    private final CheckCatalogue checks;
    private final SubjectSources reference;
    private final PitFindings pit;

    WeakLab(Path folder, String given, String solution, String test) throws Ungradable {
        this.folder = folder;
        OutputFolder.writeFile(folder.resolve("project/Shop.java"), HEAD + solution);
        OutputFolder.writeFile(folder.resolve("project/Given.java"), HEAD + "class Given {} " + given);
        OutputFolder.writeFile(folder.resolve("project/ShopTest.java"), HEAD + test);
        OutputFolder.writeFile(folder.resolve("lab.yaml"), """
                id: shop
                title: Shop
                passMark: 50
                exercise:
                  class: Shop
                  imported: {files: {learner: [Shop.java], given: [Given.java], tests: [ShopTest.java]}}
                  items:
                    shop: {class: shop.ShopTest, category: Core, points: 100}
                """);
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
        reference = sources(solution);
        PitResults results = new PitResults(new PitRun(new Subjects(), reference)
                .run(checks, 0, Integer.MAX_VALUE, Progress.NONE)
                .mutations());
        pit = new PitFindings(
                PitOutcome.current(
                        new PitTarget(true, reference, folder),
                        results,
                        EquivalentMutations.parse(List.of(), ""),
                        ResultOrigin.NOW),
                List.of());
    }

    private SubjectSources sources(String code) {
        return new SubjectSources("it", checks.lab(), new TreeMap<>(Map.of("Shop.java", HEAD + code)));
    }

    /** @param submissions the code of each, by its name */
    SuggestedTests suggest(Map<String, String> submissions, String... variants) throws Ungradable {
        SortedMap<String, CompiledSubject> cohort = new TreeMap<>();
        for (Map.Entry<String, String> one : submissions.entrySet()) {
            cohort.put(one.getKey(), new Subjects().compile(sources(one.getValue())));
        }
        List<PitOutcome> correct = Stream.of(variants)
                .map(code -> new PitOutcome(
                        "variant",
                        Optional.empty(),
                        false,
                        Optional.of(new PitTarget(false, sources(code), folder)),
                        List.of(),
                        List.of(),
                        Optional.empty()))
                .toList();
        return SuggestedTests.search(
                checks, new PitFindings(pit.reference(), correct), new ComparedSubmissions(cohort, 0), 1, step -> {});
    }

    /** The numbers, from 0, of the suggested tests that fail on that code under javac and JUnit. */
    List<Integer> failingOn(String code, SuggestedTests tests) throws IOException {
        Path sources = Files.createTempDirectory(folder, "sources");
        tests.found().files().forEach(new OutputFolder(sources)::write);
        Files.writeString(sources.resolve("Shop.java"), HEAD + code);
        Files.copy(folder.resolve("project/Given.java"), sources.resolve("Given.java"));
        return failing(
                PlainJunit.run(CourseFolder.files(sources), folder.resolve("classes"))
                        .orElseThrow(),
                tests);
    }

    /** The numbers of the suggested tests that fail on each survivor under JUnit. {@link #failingOn} must have compiled them. */
    List<List<Integer>> failingOnSurvivors(SuggestedTests tests) throws IOException, Ungradable {
        PitMutants mutants = new PitMutants(new Subjects().compileWithoutGate(reference));
        List<List<Integer>> all = new ArrayList<>();
        for (PitMutation survivor : tests.survivors()) {
            CompiledSubject mutant = mutants.mutant(tests.before().mutations().indexOf(survivor));
            for (Map.Entry<String, byte[]> type : mutant.classes().entrySet()) {
                Files.write(folder.resolve("classes/" + type.getKey().replace('.', '/') + ".class"), type.getValue());
            }
            all.add(failing(PlainJunit.runCompiled(folder.resolve("classes")), tests));
        }
        return all;
    }

    private static List<Integer> failing(Map<String, Boolean> passed, SuggestedTests tests) {
        return numbers(tests, test -> !passed.get(test.source().replaceFirst("(?s).*? void (\\w+).*", "$1")));
    }

    static List<Integer> numbers(SuggestedTests tests, Predicate<Suggestion> wanted) {
        List<Suggestion> all = tests.found().tests();
        return IntStream.range(0, all.size())
                .filter(number -> wanted.test(all.get(number)))
                .boxed()
                .toList();
    }

    static String source(SuggestedTests tests) {
        return String.join("", tests.found().files().values());
    }
}
