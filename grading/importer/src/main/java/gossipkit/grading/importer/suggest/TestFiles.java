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
import java.util.stream.Collectors;

/** The source files for some tests: one for each package, since a test may call what is package-private. */
final class TestFiles {

    private final SortedMap<String, TestFile> byPackage = new TreeMap<>();
    private final Map<TestName, Input> tests = new LinkedHashMap<>();
    private final Map<Input, String> methods = new HashMap<>();

    TestFiles(List<Input> inputs, Lab lab, ReferenceTypes types, TestConventions conventions) {
        String mainClass = ClassFiles.simpleName(lab.project().outline().mainClass());
        for (Input input : inputs) {
            TestFile file = byPackage.computeIfAbsent(
                    types.packageFor(input.sequence().last().call()),
                    name -> new TestFile(name, mainClass, types, conventions));
            TestName name = file.add(input.sequence());
            tests.put(name, input);
            methods.put(input, file.method(name));
        }
    }

    /** The texts by their paths. */
    SortedMap<String, String> sources() {
        SortedMap<String, String> sources = new TreeMap<>();
        byPackage.values().forEach(file -> sources.put(file.path(), file.source()));
        return sources;
    }

    /** The source of one test's method. */
    String method(Input test) {
        return methods.get(test);
    }

    /** The tests that compile, and pass under JUnit in that process of the reference. */
    List<Input> passing(CompiledSubject reference, SequenceProcess process) {
        Map<String, byte[]> classes = ReferenceCompiler.furtherTests(reference, sources());
        Set<TestName> passed = new HashSet<>();
        tests.keySet().stream()
                .collect(Collectors.groupingBy(TestName::classes))
                .values()
                .forEach(ofClass -> passed.addAll(process.passing(classes, ofClass)));
        return tests.keySet().stream().filter(passed::contains).map(tests::get).toList();
    }
}
