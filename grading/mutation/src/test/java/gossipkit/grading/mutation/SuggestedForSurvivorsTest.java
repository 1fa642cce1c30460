package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.importer.suggest.SuggestionResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for PIT's survivors. Their oracle is javac and JUnit, on the reference and on each mutant. */
@Tag("ci")
class SuggestedForSurvivorsTest {

    private static final String GIVEN = """
            enum Size { S, M, L }
            record Box(String label, int count) {}
            record Price(double net, List<String> notes) {}
            class SoldOut extends Exception {}
            interface Stock<T> { void add(T item); T take() throws SoldOut; int size(); }
            """;

    private static final String ALL_KINDS = """
            class Shop<T> implements Stock<T> {
                private final Deque<T> items = new ArrayDeque<>();
                private final int room;
                Shop(int room) { if (room < 1) throw new IllegalArgumentException(); this.room = room; }
                public void add(T item) { if (items.size() < room) items.add(item); }
                public T take() throws SoldOut { if (items.isEmpty()) throw new SoldOut(); return items.poll(); }
                public int size() { return items.size(); }
                void show() { System.out.println("<" + items.size() + "\\u00e9>"); }
                static long fee(long grams) { return grams > 750 ? 9 : 4; }
                static double third(double whole) { return whole / 3; }
                static float[] halves(float whole) { return new float[] {whole / 2}; }
                static char next(char sign, byte step) { return (char) (sign + step); }
                static String quote(String text) { return text.startsWith("*/") ? "\\"\\\\u000a\\n" : text; }
                static Size larger(Size size) { return size == Size.S ? Size.M : Size.L; }
                static void sort(int[] all) { Arrays.sort(all); }
                static int[][] grid(int cell) { return new int[][] {{cell + 1}, {}}; }
                static Set<Integer> ends(List<Integer> all) { return new HashSet<>(List.of(all.size() - 1, 7)); }
                static Map<String, Double> share(Map<String, Integer> all) { return Map.of("each", all.size() / 3.0); }
                static Optional<Box> more(Box box) { return Optional.of(new Box(box.label(), box.count() + 1)); }
                static Price price(int cents) { return new Price(cents / 7.0, List.of("net")); }
                static List<Tag> tags(int number) { return List.of(new Tag(number * 2)); }
                static Tag tag(int number) { return new Tag(number - 2); }
                static Object any(int number) { return new Tag(number * 3); }
                static Collection<Box> boxes(int count) { return List.of(new Box("tea", count + 4)); }
                static class Tag {
                    int next;
                    private final int number;
                    Tag(int number) { this.number = number; next = number + 1; }
                    int number() { return number; }
                }
            }
            """;

    private static final String CALLS = """
            Shop<Integer> shop = new Shop<>(3); shop.add(4); shop.take(); shop.show();
            try { shop.take(); } catch (SoldOut expected) {}
            try { new Shop<String>(0); } catch (IllegalArgumentException expected) {}
            Shop.fee(20); Shop.third(1.5); Shop.halves(3); Shop.next('a', (byte) 1); Shop.quote("ab"); Shop.larger(Size.M);
            Shop.sort(new int[] {1, 2}); Shop.grid(1); Shop.ends(new ArrayList<>() {{ add(1); }}); Shop.share(Map.of("a", 1));
            Shop.more(new Box("tea", 1)); Shop.price(5); Shop.tags(2).get(0).number(); int next = Shop.tag(3).next;
            ((Shop.Tag) Shop.any(2)).number(); Shop.boxes(1).iterator().next().count();
            """;

    private static final String FEE = "class Shop { static int fee(int grams) { return grams > 750 ? 9 : 4; } }";

    @TempDir
    private Path folder;

    @Test
    void junit5ConfirmsEachKill() throws Exception {
        junitConfirmsEachKillForAllKindsOfValues(WeakLab.JUNIT_5);
    }

    @ParameterizedTest
    @ValueSource(strings = {WeakLab.JUNIT_4, WeakLab.JUNIT_3})
    @Tag("weekly")
    void junitConfirmsEachKillForAllKindsOfValues(String style) throws Exception {
        WeakLab lab = new WeakLab(folder, GIVEN, ALL_KINDS, style.formatted(CALLS));

        SuggestedTests tests = lab.suggest(Map.of());

        String source = WeakLab.source(tests);
        assertThat(tests.found().dropped()).isZero();
        assertThat(tests.survivors())
                .hasSizeGreaterThan(30)
                .filteredOn(one -> tests.killerOf(one).isEmpty())
                .isEmpty();
        assertThat(source)
                .startsWith("package shop;")
                .matches("\\p{ASCII}*")
                .contains(style.replaceFirst(".*?([a-z.]+\\.Test\\w*).*", "import $1;"), "Shop.fee(750L)");
        assertThat(lab.failingOn(ALL_KINDS, tests)).as(source).isEmpty();
        assertThat(lab.failingOn(ALL_KINDS.replace("whole / 3", "whole * 0.3333333333"), tests))
                .isEmpty();
        List<List<Integer>> failing = lab.failingOnSurvivors(tests);
        assertThat(failing)
                .isEqualTo(IntStream.range(0, failing.size())
                        .mapToObj(mutant ->
                                WeakLab.numbers(tests, test -> test.mutants().containsKey(mutant)))
                        .toList());
        assertThat(failing.stream().map(killers -> killers.get(0)).distinct())
                .as("each test is the first to kill a mutant")
                .hasSameSizeAs(tests.found().tests());
    }

    @Test
    @Tag("weekly")
    void whatVariesOrCannotBeWrittenIsNamedAndNotAsserted() throws Exception {
        String shop = """
                class Shop {
                    private static int sold;
                    static int ticket() { return ++sold; }
                    static boolean lucky() { return new Random().nextInt(10) == 0; }
                    static int year() { return java.time.LocalDate.now().getYear() + 1; }
                    static String any() { return Set.of("a", "b").iterator().next(); }
                    static String address() { return new Shop().toString(); }
                    static boolean waiting() { return new Scanner(System.in).hasNext(); }
                    static int apply(java.util.function.IntSupplier source) { return source.getAsInt() + 1; }
                    static int unused(int number) { return number + 1; }
                }
                """;
        String calls =
                "Shop.ticket(); Shop.lucky(); Shop.year(); Shop.any(); Shop.address(); Shop.apply(() -> 1); Shop.waiting();";

        SuggestionResult found = new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted(calls))
                .suggest(Map.of())
                .found();

        assertThat(found.files()).isEmpty();
        assertThat(found.untested()).hasSize(8);
        assertThat(found.untested().get("Shop.year()")).contains("varies");
        assertThat(found.untested().get("Shop.waiting()")).contains("standard input");
        assertThat(found.untested().get("Shop.apply(IntSupplier)")).contains("lambda");
        assertThat(found.untested().get("Shop.unused(int)")).contains("no test calls it");
    }

    @Test
    void noTestPassesNullOrExpectsAnExceptionUnlessTheTeachersDo() throws Exception {
        String shop = """
                class Shop {
                    static int length(String name) {
                        if (name == null) return -1;
                        if (name.isEmpty()) throw new IllegalArgumentException();
                        return name.length();
                    }
                }
                """;

        SuggestedTests tests =
                new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("Shop.length(\"tea\");")).suggest(Map.of());

        assertThat(WeakLab.source(tests))
                .contains("assertEquals(1, Shop.length(")
                .doesNotContain("null", "assertThrows");
        assertThat(tests.found().unexpected()).containsExactly("Shop.length(String) throws IllegalArgumentException");
    }

    @Test
    void aTableThatIsFilledOnceIsTestedToo() throws Exception {
        String shop = """
                class Shop {
                    private static final int[] FEES = {1, 1, 1, twice(4)};
                    private static int twice(int fee) { return fee * 2; }
                    static int fee(int zone) { return FEES[zone]; }
                }
                """;

        SuggestedTests tests =
                new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted("Shop.fee(1);")).suggest(Map.of());

        assertThat(tests.survivors())
                .isNotEmpty()
                .allMatch(one -> tests.killerOf(one).isPresent());
    }

    @Test
    @Tag("weekly")
    void largeArgumentsAndEndlessRecursionGiveTheSameSmallTestsEachTime() throws Exception {
        String shop = """
        class Shop {
            static int sum(int last) { return last == 3 ? 6 : last + sum(last - 1); }
            static int[] longer(int[] all) { return Arrays.copyOf(all, all.length + 1); }
        }
        """;
        String calls = "Shop.sum(5); for (int i = 0; i < 200; i++) Shop.longer(new Random(i).ints(300).toArray());";
        WeakLab lab = new WeakLab(folder, "", shop, WeakLab.JUNIT_5.formatted(calls));

        SuggestedTests tests = lab.suggest(Map.of());

        assertThat(tests.survivors())
                .isNotEmpty()
                .allMatch(one -> tests.killerOf(one).isPresent());
        assertThat(WeakLab.source(tests)).hasSizeLessThan(1_000);
        assertThat(lab.suggest(Map.of())).isEqualTo(tests);
    }

    @Test
    @Tag("weekly")
    void aCorrectVariantPassesTheTests() throws Exception {
        WeakLab lab = new WeakLab(folder, "", FEE, WeakLab.JUNIT_5.formatted("Shop.fee(20); Shop.fee(900);"));
        String variant = FEE.replace(">", ">=");

        SuggestedTests tests = lab.suggest(Map.of());

        assertThat(lab.failingOn(variant, tests)).hasSize(1);
        assertThat(lab.failingOn(variant, lab.suggest(Map.of(), variant))).isEmpty();
    }
}
