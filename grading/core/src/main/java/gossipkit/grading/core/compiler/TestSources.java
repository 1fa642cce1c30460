package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.CompilerMessages.Located;
import gossipkit.grading.core.compiler.SourceMembers.Span;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TestLibrary;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which of a learner's test files can be graded, and words their compile errors. */
final class TestSources {

    private static final int ERROR_CHARS_MAX = 200;

    private static final Pattern JUNIT_4 = Pattern.compile(
            "(?m)^[ \\t]*import\\s+(static\\s+)?(org\\.junit\\.([*A-Z]|runners?\\.|rules\\.)|junit\\.framework\\.)");

    private static final Pattern NOT_VISIBLE = Pattern.compile("cannot find symbol.*|package \\S+ does not exist.*");

    private final SubjectSources sources;
    private final CompileErrorPruner pruner;
    private final TestScope scope;

    private TestSources(SubjectSources sources) {
        this.sources = sources;
        LabKind kind = LabKind.of(sources.lab());
        this.scope = kind.testScope();
        this.pruner = CompileErrorPruner.ofOwnTests(kind.moved(sources.files()), this::reason);
    }

    /** A pruner for the tests, from which the files are already removed that cannot be graded even if they compile. */
    static CompileErrorPruner of(SubjectSources sources) {
        TestSources tests = new TestSources(sources);
        new TreeMap<>(tests.pruner.files())
                .forEach((path, text) -> tests.removeIfUngradable(new SourceText(path, text)));
        return tests.pruner;
    }

    private void removeIfUngradable(SourceText file) {
        String text = file.getCharContent(true);
        SourceOutline outline = SourceOutline.of(text);
        Matcher junit4 = JUNIT_4.matcher(text);
        Optional<String> underTest = outline.types().stream()
                .map(ClassFiles::topLevel)
                .filter(SubjectPackage.classesOf(sources.lab())::contains)
                .findFirst();
        if (junit4.find() && !TestLibrary.ofLearners(List.of(sources.lab())).contains(TestLibrary.JUNIT_4)) {
            String reason = "this is JUnit 4, but the kit runs JUnit 6. Import org.junit.jupiter.api.Test and"
                    + " org.junit.jupiter.api.Assertions, and write @BeforeEach for @Before.";
            pruner.removeFile(
                    file, 1 + new Span(0, junit4.start()).lineEndsIn(text).length(), Verdict.NOT_COMPILED, reason);
        } else if (!isAllowedPackage(outline.packageName())) {
            String wanted = SubjectPackage.ofTests(sources.lab());
            String reason = "the package " + outline.packageName()
                    + " belongs to Java, the kit or a library. Begin the file with \"package " + wanted + ";\"";
            pruner.removeFile(file, 1, Verdict.NOT_FOUND, reason);
        } else if (underTest.isPresent()) {
            pruner.removeFile(
                    file, 1, Verdict.NOT_FOUND, "the file declares " + underTest.get() + ", the class under test.");
        } else if (outline.qualifiedTypes().stream().anyMatch(scope::isOfLibrary)) {
            pruner.removeFile(
                    file, 1, Verdict.NOT_FOUND, "the file declares a class with the name of a library's. Rename it.");
        }
    }

    /** In a reserved package, a test could replace a class that the grader relies on. */
    private boolean isAllowedPackage(String packageName) {
        boolean isReserved = packageName.matches("(java|gossipkit)(\\..*)?")
                        && !(packageName + ".").startsWith("gossipkit.exercise.")
                || TestLibrary.owns(packageName)
                || ModuleLayer.boot().modules().stream()
                        .anyMatch(module -> module.getPackages().contains(packageName));
        return !isReserved || SubjectPackage.isOfProject(sources.lab(), packageName);
    }

    private String reason(Located error) {
        String text = error.text().replaceAll("\\p{Cntrl}", " ");
        String advice = NOT_VISIBLE.matcher(text).matches()
                ? " A graded test cannot use your other classes in src/main, methods that you have added to "
                        + sources.lab().exercise().className() + ", or other libraries. Use the methods of "
                        + scope.nameOfApi() + "."
                : "";
        return "does not compile: " + text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX)) + "." + advice;
    }
}
