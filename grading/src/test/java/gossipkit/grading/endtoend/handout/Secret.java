package gossipkit.grading.endtoend.handout;

import gossipkit.grading.endtoend.handout.GeneratedProject.Starter;
import java.util.EnumSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A way in which a teacher keeps something from learners. In its texts, {@code MARK} stands for its marker, and
 * {@code CHECK} for an assertion that passes the marker to the learner's class.
 */
enum Secret {
    REFERENCE_CODE(p -> p.statement("if (name.equals(\"MARK\")) { return null; }")),
    REFERENCE_COMMENT(p -> p.statement("// MARK")),
    REFERENCE_CONSTANT(p -> p.member("Sign", "private static final String TRICK = \"MARK\";")),
    REFERENCE_SECOND_FILE(p -> p.statement("name = Trim.of(name);")
            .code("Trim", "static String of(String text) { return text.isEmpty() ? \"MARK\" : text.strip(); }")),

    METHOD_NAME(p -> p.test("@Test void hiddenMARK() { CHECK }")),
    METHOD_TAG(p -> p.test("@Tag(\"hidden\") @DisplayName(\"MARK\") @Test void MARK() { CHECK }")),
    METHOD_OPTION(p -> p.test("@Test void MARK() { CHECK }").option("--hidden SignTest#MARK")),
    METHOD_COMMENTS(p -> p.test("// MARK\n/** MARK */\n@Test void secretRoad() { CHECK } // MARK")),
    METHOD_ROWS(p -> p.test("""
            @org.junit.jupiter.params.ParameterizedTest
            @org.junit.jupiter.params.provider.MethodSource("rows")
            void hiddenRows(String name) { check(name); }
            static String[] rows() { return new String[] {"MARK"}; }""")),
    FIELD_BESIDE_A_VISIBLE_ONE(p -> p.test("""
            static final String NEAR = "near", FAR = "MARK";
            @Test void near() { check(NEAR); }
            @Test void hiddenFar() { check(FAR); }""")),
    NESTED_CLASS(p -> p.test("@Nested class Hidden { @Test void MARK() { CHECK } }")),
    SECOND_CLASS(p -> p.secondClass("class LaneHiddenTest { @Test void MARK() { CHECK } }")),
    SECOND_CLASS_OPTION(p ->
            p.secondClass("class BridgeTest { @Test void MARK() { CHECK } }").option("--hidden BridgeTest#MARK")),
    CLASS_NAME(p -> p.testClass("SecretPathTest", "@Test void MARK() { CHECK }")),
    CLASS_OPTION(p -> p.testClass("TunnelTest", "@Test void MARK() { CHECK }").option("--hidden TunnelTest")),
    FOLDER_NAME(p -> p.testClassIn("hidden/", "SquareTest", "@Test void MARK() { CHECK }")),
    CLASS_FOR_A_HIDDEN_TEST(p -> p.test("@Test void hiddenPlace() { check(Places.first()); }")
            .testClass("Places", "static String first() { return \"MARK\"; }")),

    MODEL(p -> p.code("ReferenceSign", Secret.MODEL_METHOD).test(agreesWith("MARK", "ReferenceSign"))),
    MODEL_OPTION(p -> p.code("Painter", Secret.MODEL_METHOD)
            .test(agreesWith("MARK", "Painter"))
            .option("--hidden Painter")),
    MODEL_AS_SECOND_CLASS(p -> p.secondClass("class SignOracle { " + Secret.MODEL_METHOD + " }")
            .test(agreesWith("hiddenAgrees", "SignOracle"))),

    STRIPPED_TEST(p -> p.test("// BEGIN STRIP\n@Test void MARK() { CHECK }\n// END STRIP")),
    MARKED_TEST(p -> p.test("// BEGIN HIDDEN TESTS\n@Test void MARK() { CHECK }\n// END HIDDEN TESTS")),
    STRIPPED_CODE(p -> p.member("Sign", "// BEGIN STRIP\n/** MARK */\npublic static void MARK() {}\n// END STRIP")),
    MARKED_CODE(p -> p.member("Sign", "// BEGIN SOLUTION\npublic static void MARK() {}\n// END SOLUTION")),

    DATA_FILE(p -> p.file("data/far.txt", "MARK")
            .test("@Test void hiddenFile() throws Exception { check(Files.readString(Path.of(\"data/far.txt\"))); }")),
    DATA_OPTION(p -> p.file("data/exam.txt", "MARK")
            .test("@Test void exam() throws Exception { check(Files.readString(Path.of(\"data/exam.txt\"))); }")
            .option("--hidden data/exam.txt")),
    RESOURCE(p -> p.file(p.layout().resources + "towns.txt", "MARK").test("""
            @Test void hiddenTowns() throws Exception {
                check(new String(SignTest.class.getResourceAsStream("/towns.txt").readAllBytes()));
            }""")),
    ANSWER_KEY(p -> p.file("hw3-key.md", "MARK")),
    LIST_OF_MARKS(p -> p.file("lab3-marks.txt", "MARK")),
    NOTES_IN_A_FOLDER_THAT_A_MESSAGE_NAMES(p -> p.file("test/marking-notes.txt", "MARK")
            .test("@Test void message() { assertEquals(\"[a]\", Sign.label(\"a\"), \"test\"); }")),
    EXCLUDED_FILE(p -> p.file("assignment.md", "MARK").option("--exclude assignment.md")),

    // Only a comparison with the starter shows that the following are private.
    SOLUTIONS_README(p -> p.file("README.md", GeneratedProject.README + "Constant: MARK\n")),
    SOLUTIONS_TEST(p -> p.test("@Test void MARK() { CHECK }")),
    SOLUTIONS_TEST_CLASS(p -> p.testClass("AvenueTest", "@Test void MARK() { CHECK }")),
    SOLUTIONS_TEST_BODY(p -> p.test("@Test void yours() { CHECK }").startersTest("@Test void yours() { /* TODO */ }")),
    SOLUTIONS_TEST_CONSTANT(p -> p.test("static final String TOWN = \"MARK\";\n@Test void town() { check(TOWN); }")
            .startersTest("static final String TOWN = \"town\";\n@Test void town() { check(TOWN); }")),
    SOLUTIONS_TEST_COMMENT(p -> p.test("@Test void east() { assertEquals(\"[e]\", /* MARK */ Sign.label(\"e\")); }")
            .startersTest("@Test void east() { assertEquals(\"[e]\", Sign.label(\"e\")); }")),
    SOLUTIONS_JAVADOC(p -> p.member("Sign", "/** MARK */\npublic Sign() {}")),
    SOLUTIONS_GIVEN_COMMENT(p -> p.member("Frame", "// MARK")),
    SOLUTIONS_DATA(p -> p.file(GeneratedProject.DATA, "MARK"));

    /** Digits, so that a marker is still found in a name that the kit has split or put into lower case. */
    private static final String DIGITS = "4816203957";

    /** Its group is the ordinal of a secret. */
    static final Pattern MARKER = Pattern.compile(DIGITS + "(\\d\\d)");

    private static final String MODEL_METHOD =
            "public static String of(String name) { return name.isEmpty() ? \"MARK\" : '[' + name + ']'; }";

    private final Consumer<GeneratedProject> planting;

    Secret(Consumer<GeneratedProject> planting) {
        this.planting = planting;
    }

    /** A Java identifier that has no word which could tell the kit to hide it. */
    String marker() {
        return "m" + DIGITS + ordinal() / 10 + ordinal() % 10;
    }

    boolean worksWith(Starter starter) {
        return starter.isWholeProject()
                || !EnumSet.range(SOLUTIONS_README, SOLUTIONS_DATA).contains(this);
    }

    void plantIn(GeneratedProject project) {
        planting.accept(project);
    }

    private static String agreesWith(String test, String model) {
        return "@Test void %s() { assertEquals(%s.of(\"MARK\"), Sign.label(\"MARK\")); }".formatted(test, model);
    }
}
