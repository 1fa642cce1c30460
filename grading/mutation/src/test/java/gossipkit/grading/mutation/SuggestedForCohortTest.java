package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.suggest.Suggestion;
import gossipkit.grading.importer.suggest.SuggestionResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for submissions with full marks. Their oracle is javac and JUnit on each submission. */
@Tag("weekly")
class SuggestedForCohortTest {

    private static final String SHOP = """
            class Shop {
                private final List<Integer> prices = new ArrayList<>();
                void add(int price) { prices.add(price); }
                int total() { return prices.stream().mapToInt(price -> price).sum(); }
            }
            """;

    private WeakLab lab;

    @BeforeEach
    void importLab(@TempDir Path folder) throws Ungradable {
        lab = new WeakLab(
                folder,
                "",
                SHOP,
                WeakLab.JUNIT_5.formatted(
                        "Shop shop = new Shop(); shop.add(2); shop.add(30); assert shop.total() == 32;"));
    }

    @Test
    void junitConfirmsWhoFailsEachTest() throws Exception {
        Map<String, String> cohort = Map.of(
                "same", SHOP,
                "wider",
                        SHOP.replace("int total", "long total")
                                .replace("void add(int price) {", "boolean add(Integer price) { return"),
                "chatty", SHOP.replace("prices.add", "System.out.println(price); prices.add"),
                "distinct", SHOP.replace(".sum()", ".distinct().sum()"),
                "set", SHOP.replace("ArrayList", "HashSet").replace("List<", "Set<"),
                "capped", SHOP.replace("prices.add", "if (prices.size() < 8) prices.add"),
                "shared", SHOP.replace("private final", "Shop() { prices.clear(); } static final"));

        SuggestedTests tests = lab.suggest(cohort);

        assertThat(tests.found().tests().stream().flatMap(test -> test.failingSubmissions().stream()))
                .containsOnly("distinct", "set", "capped", "shared");
        for (String name : cohort.keySet()) {
            assertThat(lab.failingOn(cohort.get(name), tests))
                    .as(name)
                    .isEqualTo(WeakLab.numbers(
                            tests, test -> test.failingSubmissions().contains(name)));
        }
        assertThat(tests.found().tests()).noneMatch(Suggestion::isDisputed).allMatch(test -> test.calls() <= 11);
        assertThat(Stream.concat(tests.found().tests().stream(), tests.found().simpler().stream()))
                .anyMatch(test -> test.calls() == 4 && test.failingSubmissions().contains("set"));
    }

    @Test
    void aMajorityAgainstTheReferenceIsShownAndHidesNoBug() throws Exception {
        String other = SHOP.replace("return prices", "return prices.isEmpty() ? -1 : prices");

        List<Suggestion> tests = lab.suggest(
                        Map.of("ada", other, "bo", other, "cy", other.replace(".sum()", ".limit(3).sum()"), "di", SHOP))
                .found()
                .tests();

        assertThat(tests).extracting(Suggestion::isDisputed).containsExactly(false, true);
        assertThat(tests.get(0).failingSubmissions()).containsExactly("cy");
        assertThat(tests.get(1).calls()).isEqualTo(2);
        assertThat(tests.get(1).expected()).isEqualTo("returns 0");
        assertThat(tests.get(1).groups())
                .containsExactly(new Suggestion.Group("returns -1", List.of("ada", "bo", "cy")));
    }

    @Test
    void onlyTheSignOfAComparisonCounts(@TempDir Path folder) throws Exception {
        String shop =
                "class Shop { int size; Shop(int size) { this.size = size; } int compareTo(Shop other) { return 7 * Integer.compare(size, other.size); } }";
        String scaled = shop.replace("7", "3");
        String reversed = shop.replace("7", "-7");
        WeakLab sorted =
                new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("new Shop(3).compareTo(new Shop(9));"));

        SuggestedTests tests = sorted.suggest(Map.of("scaled", scaled, "reversed", reversed));

        assertThat(tests.found().failingSubmissionCount()).isOne();
        assertThat(sorted.failingOn(scaled, tests)).isEmpty();
        assertThat(sorted.failingOn(reversed, tests)).isNotEmpty();
    }

    @Test
    void comparingBoxedNumbersByIdentityIsFound(@TempDir Path folder) throws Exception {
        String shop =
                "class Shop { static boolean twice(List<Integer> all) { return all.get(0).equals(all.get(1)); } }";
        String wrong = shop.replace(".equals", " == ");
        WeakLab boxed = new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("Shop.twice(List.of(3, 3));"));

        assertThat(boxed.failingOn(wrong, boxed.suggest(Map.of("ada", wrong)))).hasSize(1);
    }

    @Test
    void neitherATrailingBlankNorSlowCodeHidesABug(@TempDir Path folder) throws Exception {
        String shop = "class Shop { static void show(int price) { System.out.println(price + \"\"); } }";
        String blank = shop.replace("\"\"", "\" \"").replace("System", "for (int i = 0; i < 6000; i++) {} System");
        String wrong = blank.replace("(price", "(Math.min(price, 9)");
        WeakLab printing = new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("Shop.show(3);"));

        SuggestedTests tests = printing.suggest(Map.of("blank", blank, "wrong", wrong));

        assertThat(tests.found().failingSubmissionCount()).isOne();
        assertThat(printing.failingOn(blank, tests)).isEmpty();
        assertThat(printing.failingOn(wrong, tests)).hasSize(1);
    }

    @Test
    void anotherDeclarationIsNoDifference(@TempDir Path folder) throws Exception {
        String shop = "class Shop { static List<Integer> all(int price) { return List.of(price); } }";
        WeakLab lenient = new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("new Shop().all(3);"));

        SuggestionResult found = lenient.suggest(
                        Map.of("ada", shop.replace("static", ""), "bo", shop.replace("List", "Set")))
                .found();

        assertThat(found.failingSubmissionCount()).isZero();
        assertThat(found.incomplete()).containsOnlyKeys("ada", "bo");
    }

    @Test
    void aSubmissionThatHitsALimitCostsOnlyItself() throws Exception {
        Map<String, String> cohort = Map.of(
                "endless", SHOP.replace("prices.add", "while (price == 7) {} prices.add"),
                "exits", SHOP.replace("prices.add", "if (price == 8) System.exit(0); prices.add"),
                "greedy", SHOP.replace("prices.add", "if (price == 9) price += new long[1 << 30].length; prices.add"),
                "same", SHOP,
                "wrong", SHOP.replace("add(price)", "add(price == 10 ? 0 : price)"));

        SuggestionResult found = lab.suggest(cohort).found();

        assertThat(found.failingSubmissionCount()).isEqualTo(4);
        assertThat(found.incomplete()).containsOnlyKeys("endless", "exits", "greedy");
        assertThat(found.tests().stream()
                        .flatMap(test -> test.groups().stream())
                        .map(Suggestion.Group::answer))
                .contains("exceeds the limit of steps", "reaches forbidden code", "ran out of memory", "returns 0");
    }
}
