package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.testrunner.NotCompiled;
import gossipkit.tests.purity.Gate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Which I/O (standard input, files) the grader simulates for the submissions and the tests of an imported lab. */
public record SimulatedEffects(JdkSimulation ofSubmissions, JdkSimulation ofTests) {

    /** The index file in which the build of a lab stores what {@link #find} returned, for {@link #of} to read. */
    public static final String INDEX = "effects.txt";

    /** Matches the JDK's file classes, and the kit's stand-ins for them in the package {@code remote.files}. */
    private static final String FILE_API =
            "java/io/File(?!NotFound|Descriptor)|java/nio/file/|/remote/files/(?!Resource)";

    public static SimulatedEffects of(Lab lab) {
        List<String> names = lab.project().index(INDEX, false).orElseThrow();
        return new SimulatedEffects(JdkSimulation.valueOf(names.get(0)), JdkSimulation.valueOf(names.get(1)));
    }

    /**
     * Finds out whether the reference or the tests use files. Both share the classes of a library, so file access in a
     * library class that either reaches counts for both.
     *
     * @param reference the class files of the reference and of the given types
     */
    public static SimulatedEffects find(Lab lab, Map<String, byte[]> reference, Map<String, byte[]> tests) {
        Map<String, byte[]> all = new HashMap<>(reference);
        all.putAll(tests);
        all.putAll(new LabLibraries(lab).reachedFrom(all));
        all.keySet().removeAll(tests.keySet());
        if (mention(all, FILE_API + "|/remote/files/")) {
            return new SimulatedEffects(JdkSimulation.FILES, JdkSimulation.FILES);
        }
        String needsFiles = FILE_API + "|TemporaryFolder|CsvFileSource";
        return new SimulatedEffects(
                JdkSimulation.INPUT, mention(tests, needsFiles) ? JdkSimulation.FILES : JdkSimulation.INPUT);
    }

    /** Whether a class file, after its file access is redirected, contains a match of the regular expression. */
    static boolean mention(Map<String, byte[]> classes, String regex) {
        return classes.values().stream()
                .map(bytes -> new String(JdkSimulation.FILES.in(bytes), StandardCharsets.ISO_8859_1))
                .anyMatch(Pattern.compile(regex).asPredicate());
    }

    public List<String> lines() {
        return List.of(ofSubmissions.name(), ofTests.name());
    }

    /** The gate for the submissions of that lab, and for all that they can call. */
    public static Gate gate(Lab lab) {
        JdkSimulation simulated = of(lab).ofSubmissions();
        List<String> types = new ArrayList<>(simulated.types());
        types.add(NotCompiled.class.getName());
        return simulated.allowedBy(Gate.forImportedLab(lab.vocabulary(), types, ForbiddenCall.class));
    }
}
