package gossipkit.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import gossipkit.solution.swim.GossipProtocol;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.ClassicMistakeChecks;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** Runs the five {@link ClassicMistakeChecks} with plain jqwik, on the reference and on each classic mutant. */
class ClassicPropertiesTest {

    private static final Path REFERENCE = Path.of("../solution/src/main/java/gossipkit/solution/swim");
    private static final Path DIFFS = Path.of("src/main/resources/gossipkit/mutants/swim");

    @Test
    void theReferencePassesAllFiveProperties() {
        SortedMap<String, TestExecutionResult> results = runPropertiesOn(GossipProtocol.class);

        assertThat(results.values()).hasSize(5).allMatch(result -> result.getStatus() == Status.SUCCESSFUL);
        results.keySet().forEach(property -> IO.println("the reference passes " + property));
    }

    @ParameterizedTest(name = "{0} fails {1}")
    @CsvSource(textBlock = """
            no-indirect-probe,   aSilentMemberIsProbedThroughOthers
            no-incarnation-bump, aRefutationOutbidsTheSuspicion
            no-suspect-state,    nobodyGoesFromAliveStraightToDead
            unbounded-fanout,    aTickStaysWithinTheFanout
            unbounded-piggyback, aMessageStaysWithinMaxPiggyback
            """)
    void aClassicMutantFailsItsOwnProperty(String mutant, String property, @TempDir Path folder) throws Exception {
        MutantDiff diff = MutantDiff.parse(mutant, Files.readString(DIFFS.resolve(mutant + ".diff")));

        try (URLClassLoader classes = compile(diff.apply(referenceSources()), folder)) {
            TestExecutionResult result =
                    runPropertiesOn(classes.loadClass("mutant.GossipProtocol")).get(property);

            assertThat(result.getThrowable()).containsInstanceOf(AssertionError.class);
            IO.println(mutant + " fails " + property);
        }
    }

    /** The result of each property, by its name. */
    private static SortedMap<String, TestExecutionResult> runPropertiesOn(Class<?> protocol) {
        Subject.bind((_, arguments) -> make(protocol, arguments), 1);
        SortedMap<String, TestExecutionResult> results = new TreeMap<>();
        EngineTestKit.engine("jqwik")
                .selectors(selectClass(ClassicMistakeChecks.class))
                .execute()
                .testEvents()
                .finished()
                .stream()
                .forEach(event -> results.put(nameOf(event), event.getRequiredPayload(TestExecutionResult.class)));
        return results;
    }

    private static Object make(Class<?> protocol, Object[] arguments) {
        try {
            return protocol.getConstructors()[0].newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String nameOf(Event event) {
        return ((MethodSource) event.getTestDescriptor().getSource().orElseThrow()).getMethodName();
    }

    private static SortedMap<String, String> referenceSources() throws IOException {
        SortedMap<String, String> sources = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(REFERENCE, "*.java")) {
            for (Path file : files) {
                sources.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return sources;
    }

    /** The classes go into the package {@code mutant}, since the reference is on the class path too. */
    private static URLClassLoader compile(SortedMap<String, String> sources, Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            String text = source.getValue().replace(GossipProtocol.class.getPackageName(), "mutant");
            arguments.add(
                    Files.writeString(folder.resolve(source.getKey()), text).toString());
        }
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(exitCode).as("the exit code of javac").isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()});
    }
}
