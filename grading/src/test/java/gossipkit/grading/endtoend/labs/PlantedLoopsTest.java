package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.SourceText;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plants a loop in a method of a reference. In the sandbox, each task must get the same points in the whole grade as
 * alone. {@code -Dlab=LAB} chooses a lab, and {@code -Dmethods=N} how many of its methods are drawn.
 */
@Tag("ci")
class PlantedLoopsTest {

    private static final long SEED = 1;
    private static final String THROW = "if (true) throw new IllegalStateException();";

    /** This lab is small enough to try several of its methods. */
    private static final String SMALL_LAB = "versions";

    private static IsolatedSubjects sandbox;

    private enum Loop {
        ENDLESS("for (long planted = 0; planted >= 0; planted |= 1) {}"),
        SLOW("for (long planted = 0; planted < 5_000_000; planted++) {}"),
        FILLS_MEMORY("for (var planted = new java.util.ArrayList<long[]>(); planted.add(new long[100_000]); ) {}");

        private final String statement;

        Loop(String statement) {
            this.statement = statement;
        }
    }

    /** @param bodyStart the index in that file after the method's opening brace */
    private record Site(Lab lab, String file, int bodyStart, String name) {}

    @BeforeAll
    static void openSandbox() {
        sandbox = IsolatedSubjects.start();
    }

    @AfterAll
    static void closeSandbox() {
        sandbox.close();
    }

    /** The kinds of loop take turns. In {@code swim}, the tasks share their histories. */
    static Stream<Arguments> plantings() {
        List<Site> sites = Checkout.chosenLabsOr(SMALL_LAB, "swim")
                .flatMap(lab -> shuffled(sitesOf(lab), SEED).stream()
                        .limit(Integer.getInteger("methods", lab.id().equals(SMALL_LAB) ? 3 : 1)))
                .toList();
        return IntStream.range(0, sites.size())
                .mapToObj(index -> Arguments.of(sites.get(index), Loop.values()[index % Loop.values().length]));
    }

    @ParameterizedTest
    @MethodSource("plantings")
    @Tag("weekly")
    void eachTaskHasTheSamePointsAloneInAnyOrder(Site site, Loop loop) throws Ungradable {
        SubjectSources planted = plant(site, loop.statement);
        Map<Item, Points> whole = pointsOf(planted);

        Map<Item, Points> alone = new TreeMap<>();
        try (LoadedSubject subject = sandbox.load(planted)) {
            for (Item task : shuffled(site.lab().exercise().items(), site.name().hashCode() + loop.ordinal())) {
                alone.put(
                        task,
                        grader(site.lab())
                                .grade(subject, SEED, Optional.of(task))
                                .score());
            }
        }

        assertThat(whole).isEqualTo(alone);
    }

    @Test
    void anEndlessLoopCostsWhatAnExceptionInThatCallCosts() throws Ungradable {
        assertCostsWhatAnExceptionCosts(Loop.ENDLESS);
    }

    @Test
    @Tag("weekly")
    void aFullMemoryCostsWhatAnExceptionInThatCallCosts() throws Ungradable {
        assertCostsWhatAnExceptionCosts(Loop.FILLS_MEMORY);
    }

    private static void assertCostsWhatAnExceptionCosts(Loop loop) throws Ungradable {
        Site compare = siteOf("compare");

        assertThat(pointsOf(plant(compare, loop.statement))).isEqualTo(pointsOf(plant(compare, THROW)));
    }

    @Test
    @Tag("weekly")
    void aSlowMethodCostsNoMoreThanOneThatThrows() throws Ungradable {
        Site delete = siteOf("delete");
        Map<Item, Points> throwing = pointsOf(plant(delete, THROW));

        assertThat(pointsOf(plant(delete, Loop.SLOW.statement)))
                .allSatisfy((task, points) -> assertThat(points).isGreaterThanOrEqualTo(throwing.get(task)));
    }

    @Test
    @Tag("weekly")
    void aTaskEndsOnceItsEssentialCheckHitsALimitUnlessTheCourseDropsThat() throws Ungradable {
        Lab lab = Labs.of(SMALL_LAB);
        try (LoadedSubject subject = sandbox.load(plant(siteOf("delete"), Loop.ENDLESS.statement))) {
            ItemReport task =
                    grader(lab).gradeTasks(subject, SEED).diagnosis().nextTask().orElseThrow();
            Lab lenient =
                    lab.without(List.of(task.failedEssential().orElseThrow().id()));

            assertThat(task.checks()).anyMatch(CheckReport::didNotRun);
            assertThat(grader(lenient)
                            .grade(subject, SEED, Optional.of(task.item()))
                            .allChecks())
                    .isNotEmpty()
                    .noneMatch(CheckReport::didNotRun);
        }
    }

    @Test
    void anEndlessRecursionIsNamedAlikeWithAndWithoutASandbox() throws Ungradable {
        SubjectSources recursive = plant(siteOf("read"), "java.util.List.of(1).forEach(one -> read());");
        List<String> found = new ArrayList<>();
        for (SubjectLoader loader : List.of(sandbox, new Subjects())) {
            try (LoadedSubject subject = loader.load(recursive)) {
                found.add(grader(recursive.lab())
                        .gradeTasks(subject, SEED)
                        .failures()
                        .get(0)
                        .message()
                        .orElseThrow()
                        .found());
            }
        }

        assertThat(found.get(0))
                .contains("a lambda (VersionedRegister.java:", ", read (")
                .isEqualTo(found.get(1));
    }

    private static Site siteOf(String method) {
        return sitesOf(Labs.of(SMALL_LAB)).stream()
                .filter(site -> site.name().equals(method))
                .findFirst()
                .orElseThrow();
    }

    private static Map<Item, Points> pointsOf(SubjectSources sources) throws Ungradable {
        try (LoadedSubject subject = sandbox.load(sources)) {
            GradeReport report = grader(sources.lab()).gradeTasks(subject, SEED);
            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            return new TreeMap<>(
                    report.items().stream().collect(Collectors.toMap(ItemReport::item, ItemReport::points)));
        }
    }

    private static Grader grader(Lab lab) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly());
    }

    private static List<Site> sitesOf(Lab lab) {
        List<Site> sites = new ArrayList<>();
        reference(lab).forEach((file, source) -> sites.addAll(sitesIn(lab, new SourceText(file, source))));
        return sites;
    }

    private static List<Site> sitesIn(Lab lab, SourceText source) {
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, SourceText.PARSE_ONLY, null, List.of(source));
        CompilationUnitTree unit = Uncheck.get(task::parse).iterator().next();
        List<Site> sites = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void unused) {
                if (method.getBody() != null && method.getReturnType() != null) {
                    long brace = Trees.instance(task).getSourcePositions().getStartPosition(unit, method.getBody());
                    sites.add(new Site(
                            lab,
                            source.fileName(),
                            (int) brace + 1,
                            method.getName().toString()));
                }
                return super.visitMethod(method, unused);
            }
        }.scan(unit, null);
        return sites;
    }

    private static SubjectSources plant(Site site, String statement) {
        SortedMap<String, String> files = new TreeMap<>(reference(site.lab()));
        StringBuilder source = new StringBuilder(files.get(site.file()));
        files.put(site.file(), source.insert(site.bodyStart(), statement).toString());
        return new SubjectSources("planted", site.lab(), files);
    }

    private static SortedMap<String, String> reference(Lab lab) {
        return Ungradable.orFault(new Subjects().reference(lab)::sources).base().files();
    }

    private static <T> List<T> shuffled(List<T> values, long seed) {
        List<T> copy = new ArrayList<>(values);
        Collections.shuffle(copy, new Random(seed));
        return copy;
    }
}
