package gossipkit.grading.instructor.review;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.sandbox.TestRound;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.instructor.exam.Implementation;
import gossipkit.grading.instructor.exam.Implementations;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The test at the end of the instructions works as a learner's own test. */
final class ExampleTestReview {

    private static final String PROMISE = "the example test passes on correct classes and fails on a trivial one";
    private static final Pattern TEST = Pattern.compile("@(Test|ParameterizedTest|Property|Example)\\b");
    private static final TestRound ROUND = new TestRound(1, List.of(1L), false);
    private static final String FILE = "Example.java";

    private final Subjects subjects;
    private final Lab lab;
    private final LabFile page;

    ExampleTestReview(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.lab = lab;
        this.page = LabFile.read(subjects.kit().instructions(lab).resolve("README.md"));
    }

    Finding review(IsolatedTests isolated) {
        Optional<MatchResult> example = page.blocks("java").stream()
                .filter(block -> TEST.matcher(block.group(1)).find())
                .reduce((earlier, later) -> later);
        if (example.isEmpty()) {
            return Finding.of(PROMISE, LabReview.NONE, List.of());
        }
        String source = example.get().group(1);
        int line = page.lineAt(example.get().start(1));
        try {
            // Blank lines in front give the compiler's errors the line numbers of the page.
            Map<String, String> files = Map.of(FILE, "\n".repeat(line - 1) + source);
            CompiledTests tests = isolated.compile(new SubjectSources("example", lab, new TreeMap<>(files)));
            List<Flaw> flaws = problemsOf(isolated, tests).stream()
                    .map(what -> new Flaw(page.path(), line, what))
                    .toList();
            return Finding.of(PROMISE, "line " + line + " of README.md", flaws);
        } catch (Ungradable why) {
            List<Flaw> flaws = Flaw.parse(page.path().resolveSibling(FILE), ClassesReview.reasonOf(why)).stream()
                    .map(flaw -> new Flaw(page.path(), Math.max(line, flaw.line()), flaw.text()))
                    .toList();
            return Finding.of(PROMISE, "", flaws);
        }
    }

    private List<String> problemsOf(IsolatedTests isolated, CompiledTests tests) throws Ungradable {
        Collection<String> names = isolated.names(tests);
        Function<Implementation, Stream<TestResult>> run =
                on -> isolated.run(tests, on.compiled(), names, ROUND).get(0).values().stream();
        Implementations implementations = new Implementations(subjects.kit(), lab);
        List<String> problems = new ArrayList<>();
        for (Implementation right : implementations.right()) {
            run.apply(right)
                    .filter(result -> result.outcome() != Outcome.PASSED)
                    .findFirst()
                    .map(result -> result.message().strip().replaceAll("\\s+", " "))
                    .ifPresent(why -> problems.add("this test fails on " + right.name() + ": " + why));
        }
        if (Samples.trivial(lab, subjects.kit(), subjects).stream()
                .noneMatch(trivial -> run.apply(implementations.of(trivial, Optional.empty()))
                        .anyMatch(result -> result.outcome() == Outcome.FAILED))) {
            problems.add("this test fails on no trivial class: let it assert more");
        }
        return problems;
    }
}
