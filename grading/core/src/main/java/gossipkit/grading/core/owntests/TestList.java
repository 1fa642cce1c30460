package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.testrunner.TestMethod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Discovers a learner's tests, gives each runnable test a unique name, and lists the tests that cannot run. */
final class TestList {

    private static final int NAME_CHARS_MAX = 150;

    /**
     * @param name its class without the package, and its method
     * @param earlier the tests of its class that its engine, such as JUnit Jupiter or jqwik, would run before it
     */
    record Test(String name, TestMethod method, List<TestMethod> earlier) {

        String declaredName() {
            return shortName(method.declaringClass(), method);
        }
    }

    private final TestBytecode code;
    private final SortedMap<String, Test> tests = new TreeMap<>();
    private final List<UngradedCode> leftOut = new ArrayList<>();

    TestList(TestBytecode code, TestProcess process) {
        this.code = code;
        List<List<TestMethod>> methodsByClass =
                code.classNames().stream().map(process::find).toList();
        Set<String> seen = new HashSet<>();
        Set<String> runnableDeclarations = new HashSet<>();
        for (List<TestMethod> classMethods : methodsByClass) {
            List<TestMethod> earlier = new ArrayList<>();
            for (TestMethod method : classMethods) {
                if (!method.id().isEmpty() && seen.add(signature(method.className(), method))) {
                    runnableDeclarations.add(signature(method.declaringClass(), method));
                    add(method, earlier);
                }
            }
        }
        // A method without an id cannot run. Report it, unless it runs in a subclass.
        methodsByClass.stream()
                .flatMap(List::stream)
                .filter(method -> !runnableDeclarations.contains(signature(method.declaringClass(), method)))
                .filter(method -> method.id().isEmpty())
                .forEach(method -> leaveOut(method, Verdict.NOT_FOUND, method.problem()));
    }

    private static String signature(String className, TestMethod method) {
        return className + "." + method.name() + "(" + method.parameters() + ")";
    }

    private void add(TestMethod method, List<TestMethod> earlier) {
        Optional<String> forbidden = code.forbiddenTypeOf(method);
        if (forbidden.isPresent()) {
            leaveOut(method, Verdict.FORBIDDEN, "uses " + forbidden.get() + ": " + adviceFor(forbidden.get()));
        } else if (!method.problem().isEmpty()) {
            leaveOut(method, Verdict.NOT_FOUND, method.problem());
        } else {
            String name = uniqueName(method);
            List<TestMethod> sameEngine = earlier.stream()
                    .filter(one -> engineOf(one).equals(engineOf(method)))
                    .toList();
            tests.put(name, new Test(Harmless.line(name, NAME_CHARS_MAX), method, sameEngine));
            earlier.add(method);
        }
    }

    private static String adviceFor(String type) {
        if (type.matches("TempDir|Path|File")) {
            return "a graded test must not use files. Give the test its data with @CsvSource, @CsvFileSource or @MethodSource.";
        } else if (type.matches("(En|Dis)abled.*")) {
            return "a graded test must do the same on each machine. Remove this annotation.";
        }
        return type.equals("UseType")
                ? "jqwik would call any constructor. Make the values in a method with @Provide."
                : "a graded test must not use this. Remove it, or see exercise/docs/TESTS.md for what works.";
    }

    private static String engineOf(TestMethod method) {
        return method.id().split("/", 2)[0];
    }

    private void leaveOut(TestMethod method, Verdict cause, String reason) {
        Optional<String> name =
                Optional.of(shortName(method)).filter(any -> !method.name().isEmpty());
        leftOut.add(code.leftOut(name, method, cause, reason));
    }

    /** A test's name, with its package and parameters if there is another of that name. */
    private String uniqueName(TestMethod method) {
        return tests.containsKey(shortName(method)) ? signature(method.className(), method) : shortName(method);
    }

    private static String shortName(TestMethod method) {
        return shortName(method.className(), method);
    }

    private static String shortName(String className, TestMethod method) {
        return ClassFiles.simpleName(className).replace('$', '.') + "." + method.name();
    }

    List<Test> tests() {
        return List.copyOf(tests.values());
    }

    List<UngradedCode> leftOut() {
        return leftOut;
    }
}
