package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.imported.ReferenceCompiler;
import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.testrunner.TestName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** Groups suggested tests into files: one per task and package, since a test may call package-private code. */
final class TestFiles {

    private final Map<Place, TestFile> files = new HashMap<>();
    private final Map<FuzzedInput, TestFile> fileOfTest = new HashMap<>();
    private final Map<TestName, FuzzedInput> tests = new LinkedHashMap<>();
    private final Map<FuzzedInput, String> methods = new HashMap<>();

    /** The class names in use, compared without case because some file systems ignore it. */
    private final Set<String> classNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private record Place(String task, String packageName) {}

    TestFiles(List<FuzzedInput> inputs, Lab lab, TaskCalls tasks, ReferenceTypes types, TestConventions conventions) {
        String mainClass = ClassFiles.simpleName(lab.project().outline().mainClass());
        for (FuzzedInput input : inputs) {
            String task = tasks.taskOf(input.sequence());
            String packageName = types.packageFor(input.sequence().last().call());
            String stem = mainClass + (tasks.hasSeveralTasks() ? camelCase(task) : "");
            TestFile file = files.computeIfAbsent(
                    new Place(task, packageName),
                    first -> new TestFile(packageName, newName(packageName, stem, conventions), types, conventions));
            fileOfTest.put(input, file);
            TestName name = file.add(input.sequence());
            tests.put(name, input);
            methods.put(input, file.method(name));
        }
    }

    private static String camelCase(String task) {
        return StringTokens.tokens(task).stream()
                .filter(token -> Character.isLetterOrDigit(token.charAt(0)))
                .map(StringUtils::capitalize)
                .collect(Collectors.joining());
    }

    /** The name avoids those in the lab's tests, to which earlier suggestions may have been added. */
    private String newName(String packageName, String stem, TestConventions conventions) {
        String name = stem + "SuggestedTest";
        int number = 1;
        while (conventions.words().contains(name) || !classNames.add(ClassFiles.qualified(packageName, name))) {
            name = stem + "Suggested" + ++number + "Test";
        }
        return name;
    }

    /** Disables a test in its file. {@link #method} still gives the test as it would run. */
    void disable(FuzzedInput test, String reason) {
        tests.keySet().stream()
                .filter(name -> tests.get(name).equals(test))
                .forEach(name -> fileOfTest.get(test).disable(name, reason));
    }

    SortedMap<String, String> taskByPath() {
        SortedMap<String, String> tasks = new TreeMap<>();
        files.forEach((place, file) -> tasks.put(file.path(), place.task()));
        return tasks;
    }

    SortedMap<String, String> sources() {
        SortedMap<String, String> sources = new TreeMap<>();
        files.values().forEach(file -> sources.put(file.path(), file.source()));
        return sources;
    }

    String method(FuzzedInput test) {
        return methods.get(test);
    }

    /** The tests that compile, and that pass on the reference under JUnit in the given process. */
    List<FuzzedInput> passing(CompiledSubject reference, SequenceProcess process) {
        Map<String, byte[]> classes = ReferenceCompiler.furtherTests(reference, sources());
        Set<TestName> passed = new HashSet<>();
        tests.keySet().stream()
                .collect(Collectors.groupingBy(TestName::classes))
                .values()
                .forEach(ofClass -> passed.addAll(process.passing(classes, ofClass)));
        return tests.keySet().stream().filter(passed::contains).map(tests::get).toList();
    }
}
