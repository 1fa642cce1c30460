package gossipkit.grading.core.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.tests.purity.Gate;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Type;

/** What learners' own tests may be written with, and what not. */
class OwnTestsCompilerTest {

    private final OwnTestsCompiler compiler = new OwnTestsCompiler();

    private static SubjectSources test(String body) {
        return sources("ATest.java", "package gossipkit.exercise.swim; class ATest {\n" + body + "\n}");
    }

    private static SubjectSources sources(String file, String text) {
        return Swim.sources("own", Map.of(file, text));
    }

    /** Whether the gate has put a trap into it, or a placeholder for a forbidden type. */
    private boolean isTrapped(String body) throws Ungradable {
        CompiledTests tests = compiler.compile(test(body));
        assertThat(tests.leftOut()).isEmpty();
        String code = new String(tests.classes().get("gossipkit.exercise.swim.ATest"), StandardCharsets.ISO_8859_1);
        assertThat(code).doesNotContain("does not compile: ");
        return code.contains(Type.getInternalName(Trap.class)) || Gate.namesForbiddenType(code);
    }

    private List<String> leftOut(SubjectSources sources) throws Ungradable {
        return compiler.compile(sources).leftOut().stream()
                .map(UngradedCode::text)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@org.junit.jupiter.api.Test void a() { org.assertj.core.api.Assertions.assertThat(1).isEqualTo(1); }",
                "@org.junit.jupiter.api.RepeatedTest(3) void a() { org.junit.jupiter.api.Assertions.assertTrue(true); }",
                "@net.jqwik.api.Property void a(@net.jqwik.api.ForAll @net.jqwik.api.constraints.Size(max = 3)"
                        + " java.util.List<@net.jqwik.api.constraints.IntRange(max = 5) Integer> some) {}",
                "@net.jqwik.api.Provide net.jqwik.api.Arbitrary<Integer> a() {"
                        + " return net.jqwik.api.Arbitraries.integers().between(1, 5).filter(n -> n > 2); }",
                "@org.junit.jupiter.params.ParameterizedTest @org.junit.jupiter.params.provider.CsvSource({\"1,2\"})"
                        + " void a(int one, int two) {}",
                "Object a() { return new gossipkit.sim.Simulation(GossipProtocol::new,"
                        + " gossipkit.sim.SimulationSettings.of(3, 1), java.util.List.of()); }",
                "void a(java.util.List<Integer> some) { org.assertj.core.api.Assertions.assertThat(some)"
                        + ".extracting(n -> n + 1).filteredOn(n -> n > 1).hasSize(2); }",
                "void a() { org.assertj.core.api.Assertions.assertThatThrownBy(() -> a()).hasMessageContaining(\"no\"); }",
                "long a() { return System.nanoTime(); }",
                "java.util.function.Supplier<Object> a = java.util.Random::new;",
                "double a() { return Math.random(); }",
                "Object a() { return new java.util.Random(); }",
                "Object a(Throwable t) { return t.getStackTrace()[0].getLineNumber(); }",
                "void a(Throwable t) { t.printStackTrace(); }",
                "void a() { org.junit.jupiter.api.Assertions.assertTimeout(java.time.Duration.ofMillis(1), () -> {}); }",
                "static Object lambda$a$0() { return java.time.Instant.now(); }",
                "static int calls; void a() { calls++; System.out.println(calls); }",
                "void a(java.time.Instant t) { org.assertj.core.api.Assertions.assertThat(t).isAfter(t).isCloseTo(t,"
                        + " org.assertj.core.api.Assertions.within(1, java.time.temporal.ChronoUnit.DAYS)); }"
            })
    void whatTestsNeedIsAllowed(String body) throws Ungradable {
        assertThat(isTrapped(body)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void a() { System.exit(0); }",
                "void a() { Runtime.getRuntime().halt(0); }",
                "void a() throws Exception { new java.io.FileReader(\"/etc/passwd\").read(); }",
                "void a() throws Exception { java.nio.file.Files.list(java.nio.file.Path.of(\"/\")); }",
                "void a() throws Exception { GossipProtocol.class.getDeclaredFields(); }",
                "void a() throws Exception { Class.forName(\"gossipkit.grading.remote.host.Host\"); }",
                "void a() { new Thread(() -> {}).start(); }",
                "void a(Object x) { org.assertj.core.api.Assertions.assertThat(\"<x/>\").isXmlEqualTo(\"<y/>\"); }",
                "void a() { org.assertj.core.api.Assertions.contentOf(new java.io.File(\"/etc/passwd\")); }",
                "@org.junit.jupiter.api.Test void a(@org.junit.jupiter.api.io.TempDir java.io.File folder) {}",
                "void a(java.time.LocalDateTime t) { org.assertj.core.api.Assertions.assertThat(t).isCloseToUtcNow("
                        + "org.assertj.core.api.Assertions.within(1, java.time.temporal.ChronoUnit.DAYS)); }",
                "void a(java.time.Instant t) { org.assertj.core.api.Assertions.assertThat(t).isInThePast(); }",
                "void a(java.time.LocalDate t) { org.assertj.core.api.Assertions.assertThat(t).isToday(); }",
                "void a(java.time.YearMonth t) { org.assertj.core.api.Assertions.assertThat(t).isCurrentYearMonth(); }",
                "void a(java.time.Instant t) { new org.assertj.core.api.SoftAssertions().assertThat(t).isInTheFuture(); }",
                "Object a() { return net.jqwik.api.Arbitraries.integers().sample(); }",
                "Object a() { return net.jqwik.api.Arbitraries.forType(java.util.Random.class); }",
                "void a(@net.jqwik.api.ForAll @net.jqwik.api.constraints.UseType java.util.Random random) {}",
                "void a() { org.assertj.core.api.Assertions.setMaxElementsForPrinting(7); }",
                "void a() { org.assertj.core.api.AbstractAssert.throwUnsupportedExceptionOnEquals = false; }",
                "Object a() { return net.jqwik.api.lifecycle.Store.get(\"kept\"); }",
                "Object a() { return net.jqwik.api.domains.DomainContext.DomainContextFacade.class; }",
                "Object a() { return new java.util.Locale(\"kept\"); }",
                "Object a(java.lang.reflect.Method m) throws Exception { return m.invoke(null); }",
                "native void a();"
            })
    void whatCouldTellMoreThanTheAnswersBecomesATrap(String body) throws Ungradable {
        assertThat(isTrapped(body)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossipkit.tests.Subject a;",
                "gossipkit.grading.core.base.GraderFault a;",
                "gossipkit.grading.remote.testrunner.RepeatableJdk a;",
                "Object a = ((GossipProtocol) null).members;"
            })
    void neitherTheChecksNorTheGraderNorTheInsideOfTheClassAreThere(String field) throws Ungradable {
        assertThat(leftOut(test(field))).singleElement().asString().startsWith("ATest.java:2: does not compile: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@org.jetbrains.annotations.NotNull Object field;",
                "@Owner(value = Team.RED) class Inner { @Pure void a(@Nls String s) { @Nls String t = s; } }",
                "@DataSource @BusinessRule void a() {}",
                "java.util.List<@Nullable String> a() { return null; }"
            })
    void aLabelFromALibraryThatTheKitLacksIsIgnored(String body) throws Ungradable {
        assertThat(isTrapped(body)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"@Test void a() {}", "@BeforeEach void a() {}", "@Mock Object a;"})
    void anUnknownAnnotationThatWouldRunCodeIsAnError(String body) throws Ungradable {
        assertThat(leftOut(test(body))).singleElement().asString().contains("does not compile");
    }

    @Test
    void aTestIsUnrelatedUnlessItsHelpersFieldsOrFixturesLeadToTheLab() throws Ungradable {
        CompiledTests tests = compiler.compile(test("""
                GossipProtocol member;
                int size;
                @org.junit.jupiter.api.BeforeEach void start() { size = member.allMembers().size(); }
                static Object made() { return GossipProtocol.class; }
                static Object other() { return new Kettle(); }
                @org.junit.jupiter.api.Test void byField() { member.tick(); }
                @org.junit.jupiter.api.Test void byFixture() { assert size == 1; }
                @org.junit.jupiter.api.Test void byHelper() { made(); }
                @org.junit.jupiter.api.Test void boils() { other(); /* no GossipProtocol */ }
                """));

        assertThat(tests.unrelated()).containsExactlyInAnyOrder("ATest.boils", "ATest.java:6", "ATest.java:10");
    }

    @Test
    void aMemberThatDoesNotCompileTakesOnlyItsUsersWithIt() throws Ungradable {
        CompiledTests tests = compiler.compile(test("""
                Missing field;
                @org.junit.jupiter.api.Test void takesOne(Missing parameter) {}
                void usesIt() { field.toString("a \\" and a \\\\u"); }
                class Inner extends Exception { Inner() { super(field); } }
                void innocent() {}
                """));

        assertThat(tests.leftOut())
                .extracting(UngradedCode::title)
                .containsExactlyInAnyOrder("ATest.java:2", "ATest.java:3, test ATest.takesOne");
        assertThat(new String(tests.classes().get("gossipkit.exercise.swim.ATest"), StandardCharsets.ISO_8859_1))
                .contains("innocent", "usesIt", "does not compile: cannot find symbol: variable field");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"class Broken {", "class Broken extends Missing {}", "class Broken { \" }", "} enum {", "#"})
    void aFileThatIsNoJavaDoesNotStopTheOthers(String broken) throws Ungradable {
        String start = "package gossipkit.exercise.swim; ";

        CompiledTests tests = compiler.compile(
                Swim.sources("own", Map.of("Broken.java", start + broken, "ATest.java", start + "class ATest {}")));

        assertThat(tests.classes()).containsKey("gossipkit.exercise.swim.ATest");
        assertThat(tests.leftOut()).extracting(UngradedCode::file).containsOnly("Broken.java");
    }

    @Test
    void aClassOfALibrarysNameCannotBeHandedIn() throws Ungradable {
        CompiledTests tests = compiler.compile(
                sources("TempDir.java", "package org.junit.jupiter.api.io; public @interface TempDir {}"));

        assertThat(tests.classes()).isEmpty();
        assertThat(tests.leftOut().get(0).text())
                .startsWith("TempDir.java:1: the package org.junit.jupiter.api.io belongs to");
    }

    @Test
    void theClassUnderTestCannotBeHandedIn() throws Ungradable {
        assertThat(leftOut(sources("Mine.java", "package gossipkit.exercise.swim; class GossipProtocol {}")))
                .containsExactly("Mine.java:1: the file declares GossipProtocol, the class under test.");
    }
}
