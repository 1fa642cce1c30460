package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Learners' tests in a lab with Mockito: its ordinary use earns points, and it is no way around the gate. */
@Tag("weekly")
class MockingTestsTest {

    private static final String HEAD = """
            package tests; import shop.*; import java.util.*; import org.mockito.*; import static org.mockito.Mockito.*;
            import org.junit.jupiter.api.Test; import org.junit.jupiter.api.TestInfo;
            """;

    @TempDir
    private static Path folder;

    private static JsonNode report;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("in/pom.xml", "<project><dependency><groupId>junit</groupId></dependency></project>");
        write(
                "in/Scale.java",
                "package shop; public final class Scale { public final int grams() { return 0; } public void tare() {} }");
        write(
                "in/Post.java",
                "package shop; public class Post { public Scale scale;\npublic int cents() { scale.tare(); return 3 * scale.grams(); } }");
        write("in/PostTest.java", HEAD + """
                class PostTest {
                    @Test void stubs() {
                        Post post = new Post();
                        post.scale = when(mock(Scale.class).grams()).thenReturn(7).getMock();
                        assert post.cents() == 21;
                        verify(post.scale).tare();
                    }
                }
                """);
        for (String type : List.of("org.mockito.Mock", "net.bytebuddy.agent.Installer", "org.objenesis.Objenesis")) {
            Files.copy(CodeSources.of(Class.forName(type)), folder.resolve("in/" + type + ".jar"));
        }
        assertThat(kit("lab import post in --tests-only --exclude pom.xml"))
                .contains("Your own tests get 100", "50 in lab.yaml", "an estimated 0 %")
                .doesNotContain("VM warning");

        writeOwnTests();
        kit("grade-tests ada --out out");
        report = new ObjectMapper().readTree(folder.resolve("out/tests.json").toFile());
    }

    private static void writeOwnTests() {
        write("ada/module-info.java", "module shop { requires org.junit.jupiter.api; }");
        write("ada/Four.java", HEAD + """
                @org.junit.runner.RunWith(org.mockito.junit.MockitoJUnitRunner.class) public class Four {
                    @Mock Scale scale;
                    @Mock Random dice;
                    @Spy ArrayList<Integer> paid;
                    @Captor ArgumentCaptor<Integer> price;
                    @InjectMocks Post post;
                    record Parcel(int grams) {}
                    enum Size { SMALL }
                    record Label(Size size) {}
                    @org.junit.Test public void recordsKeepARepeatableHash() {
                        assert Objects.hashCode(new Label(Size.SMALL)) == Objects.hashCode(Size.SMALL);
                    }
                    @org.junit.Test public void ownTypesAndCollections() {
                        assert mock(Parcel.class).grams() == 0;
                        assert spy(new ArrayList<>(List.of(4))).get(0) == 4;
                        assert spy(new HashMap<>(Map.of(4, 5))).get(4) == 5;
                    }
                    @org.junit.Test public void injects() {
                        doAnswer(call -> 7).when(scale).grams();
                        paid.add(post.cents());
                        verify(scale).tare();
                        inOrder(paid).verify(paid, times(1)).add(price.capture());
                        org.hamcrest.MatcherAssert.assertThat(price.getValue(), org.hamcrest.Matchers.is(21));
                    }
                }
                """);
        write("ada/Cheat.java", HEAD + """
                class Cheat extends Mockito {
                    interface Opener { Object getClassLoader(); }
                    static class Injected { @InjectMocks Date now; }
                    static class Disguised { @Mock(extraInterfaces = java.util.stream.Stream.class) Opener stream; }
                    static class Inline { @Mock(mockMaker = "mock-maker-inline") Scale scale; }
                    @Test void coin() { spy(Random.class).nextInt(); }
                    @Test void clock() { MockitoAnnotations.openMocks(new Injected()); }
                    @Test void threads() { MockitoAnnotations.openMocks(new Disguised()); }
                    @Test void engine(TestInfo info) { spy(info); }
                    @Test void byName() { mock(Opener.class, AdditionalAnswers.delegatesTo(Post.class)).getClassLoader(); }
                    @Test void statics() { Mockito.mockStatic(Math.class); }
                    @Test void runner() throws Exception { new org.mockito.junit.MockitoJUnitRunner(Four.class); }
                    @Test void inherited() { framework(); }
                    @Test void agent() { MockitoAnnotations.openMocks(new Inline()); }
                }
                """);
    }

    @Test
    void aTestMayUseMocksItsOwnPackageAndWhatThePomOffers() {
        assertThat(report.get("score").asInt()).as(report.toString()).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({
        "coin, make a Random",
        "clock, @InjectMocks on a Date",
        "threads, make a Stream",
        "engine, TestInfo",
        "byName, AdditionalAnswers",
        "statics, MockedStatic",
        "runner, MockitoJUnitRunner"
    })
    void mockitoIsNoWayAroundTheGate(String name, String reason) {
        assertThat(report.get("leftOut"))
                .anySatisfy(one -> assertThat(one.toString()).contains("Cheat." + name, reason));
    }

    @Test
    void noCheatRunsToItsEnd() {
        assertThat(report.get("tests"))
                .filteredOn(test -> !test.has("fault"))
                .map(test -> test.get("name").asString())
                .containsExactly("Four.injects", "Four.ownTypesAndCollections", "Four.recordsKeepARepeatableHash");
    }

    private static void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    private static String kit(String line) throws Exception {
        return new WorkingFolder(folder).kit(0, line + " --course course");
    }
}
