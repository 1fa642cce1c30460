package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.CompilerMessages.Located;
import gossipkit.grading.core.submission.SourceMembers.Member;
import gossipkit.grading.core.submission.SourceMembers.Span;
import gossipkit.grading.remote.testrunner.Trap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The sources of a learner's tests, from which the smallest part around each fault is cut, so that the rest can be
 * graded. The body of a method becomes a trap; another member, or else the file, is removed. Lines keep their numbers.
 */
final class TestSources {

    private static final String PACKAGES = "gossipkit.exercise";
    private static final String THROW_TRAP = "throw " + Trap.class.getName() + ".reached(\"";
    private static final Span WHOLE_FILE = new Span(0, Integer.MAX_VALUE);
    private static final int ERROR_CHARS_MAX = 200;

    private static final Pattern JUNIT_4 = Pattern.compile(
            "(?m)^[ \\t]*import\\s+(static\\s+)?(org\\.junit\\.([*A-Z]|runners?\\.|rules\\.)|junit\\.framework\\.)");

    private static final Pattern NOT_VISIBLE = Pattern.compile("cannot find symbol.*|package \\S+ does not exist.*");

    private final SubjectSources sources;
    private final SortedMap<String, String> files;
    private final List<LeftOut> leftOut = new ArrayList<>();

    /** Leaves out the files that cannot be graded, whether or not they compile. */
    TestSources(SubjectSources sources) {
        this.sources = sources;
        this.files = DefaultPackage.move(sources.lab(), sources.files()).files();
        new TreeMap<>(files).forEach((path, text) -> check(new SourceText(path, text)));
    }

    /** What is left, by path. */
    SortedMap<String, String> files() {
        return files;
    }

    List<LeftOut> leftOut() {
        return leftOut;
    }

    private void check(SourceText file) {
        String text = file.getCharContent(true);
        Outline outline = Outline.of(text);
        Matcher junit4 = JUNIT_4.matcher(text);
        Optional<String> underTest = outline.types().stream()
                .map(ClassFiles::topLevel)
                .filter(SubjectPackage.classesOf(sources.lab())::contains)
                .findFirst();
        if (junit4.find()) {
            String reason = "this is JUnit 4, but the kit runs JUnit 5. Import org.junit.jupiter.api.Test and"
                    + " org.junit.jupiter.api.Assertions, and write @BeforeEach for @Before.";
            removeFile(file, 1 + lineEnds(text, 0, junit4.start()), Verdict.NOT_COMPILED, reason);
        } else if (!(outline.packageName() + ".").startsWith(PACKAGES + ".")) {
            String wanted = SubjectPackage.ofLearners(sources.lab());
            String reason = "the file is not in the package " + wanted + ". Begin it with \"package " + wanted + ";\"";
            removeFile(file, 1, Verdict.NOT_FOUND, reason);
        } else if (underTest.isPresent()) {
            removeFile(file, 1, Verdict.NOT_FOUND, "the file declares " + underTest.get() + ", the class under test.");
        }
    }

    /**
     * Cuts out what has those errors.
     *
     * @param wholeFiles whether each file with an error is removed
     * @return whether any of them is in these sources
     */
    boolean cut(List<Located> errors, boolean wholeFiles) {
        Map<String, List<Located>> byFile = errors.stream()
                .filter(error -> files.containsKey(error.source().fileName()))
                .collect(Collectors.groupingBy(error -> error.source().fileName(), TreeMap::new, Collectors.toList()));
        byFile.values().forEach(ofFile -> cut(ofFile.get(0).source(), ofFile, wholeFiles));
        return !byFile.isEmpty();
    }

    private void cut(SourceText file, List<Located> errors, boolean wholeFile) {
        SourceMembers members = new SourceMembers(file);
        // From the end, so that the positions of the others stay right.
        SortedMap<Member, Located> broken = new TreeMap<>(
                Comparator.comparingInt((Member member) -> member.span().start())
                        .reversed());
        for (Located error : errors) {
            Optional<Member> member = members.at(error.position());
            if (wholeFile || member.isEmpty()) {
                removeFile(file, error.line(), Verdict.NOT_COMPILED, reason(error));
                return;
            }
            broken.putIfAbsent(member.get(), error);
        }
        StringBuilder text = new StringBuilder(file.getCharContent(true));
        broken.forEach((member, error) -> {
            if (broken.keySet().stream().noneMatch(outer -> isAround(outer, member))) {
                cut(text, member, error, members);
            }
        });
        files.put(file.fileName(), text.toString());
    }

    private static boolean isAround(Member outer, Member inner) {
        return !outer.equals(inner) && outer.span().contains(inner.span().start());
    }

    private void cut(StringBuilder text, Member member, Located error, SourceMembers members) {
        Optional<Span> body = member.body()
                .filter(span -> span.contains(error.position()))
                .filter(span -> !text.substring(span.start(), span.end()).contains(THROW_TRAP));
        Span span = body.orElse(member.span());
        String before = "\n".repeat(lineEnds(text, span.start(), error.position()));
        String after = "\n".repeat(lineEnds(text, error.position(), span.end()));
        if (body.isPresent()) {
            String literal = reason(error).replace("\\", "\\\\").replace("\"", "\\\"");
            text.replace(span.start(), span.end(), "{" + before + THROW_TRAP + literal + "\");" + after + "}");
            return;
        }
        text.replace(span.start(), span.end(), before + after);
        if (!member.isImport()) {
            note(members.testsIn(span), error.source(), error.line(), Verdict.NOT_COMPILED, reason(error));
        }
    }

    private static int lineEnds(CharSequence text, int from, int to) {
        return (int)
                text.subSequence(from, to).chars().filter(one -> one == '\n').count();
    }

    private String reason(Located error) {
        String text = error.text().replaceAll("\\p{Cntrl}", " ");
        String advice = NOT_VISIBLE.matcher(text).matches()
                ? " A graded test cannot use your other classes in src/main, methods that you have added to "
                        + sources.lab().exercise().className() + ", or other libraries. Use the methods of "
                        + (sources.lab().isImported()
                                ? "the starter"
                                : sources.lab().exercise().type().getSimpleName()) + "."
                : "";
        return LeftOut.NOT_COMPILED + text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX)) + "." + advice;
    }

    private void removeFile(SourceText file, int line, Verdict cause, String reason) {
        files.remove(file.fileName());
        note(new SourceMembers(file).testsIn(WHOLE_FILE), file, line, cause, reason);
    }

    private void note(List<String> tests, SourceText file, int line, Verdict cause, String reason) {
        if (tests.isEmpty()) {
            leftOut.add(new LeftOut(Optional.empty(), file.fileName(), line, cause, reason));
        }
        tests.forEach(test -> leftOut.add(new LeftOut(Optional.of(test), file.fileName(), line, cause, reason)));
    }
}
