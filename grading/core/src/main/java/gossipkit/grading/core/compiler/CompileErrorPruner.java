package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.CompilerMessages.Located;
import gossipkit.grading.core.compiler.SourceMembers.Member;
import gossipkit.grading.core.compiler.SourceMembers.Span;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.testrunner.NotCompiled;
import gossipkit.grading.remote.testrunner.Trap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Cuts the smallest part around each compile error out of test sources, so that the other tests can run. A broken
 * method body becomes a trap, which throws when reached. Any other broken class member, or else the whole file, is
 * removed. Lines keep their numbers.
 */
public final class CompileErrorPruner {

    /** One cut can cause the next error. After this many rounds, a file with an error is removed whole. */
    private static final int MEMBER_CUT_ROUNDS_MAX = 6;

    private static final int REASON_CHARS_MAX = 500;
    private static final Span WHOLE_FILE = new Span(0, Integer.MAX_VALUE);

    private final SortedMap<String, String> files;
    private final boolean forChecks;
    private final String throwTrap;
    private final Function<Located, String> reasons;
    private final List<UngradedCode> leftOut = new ArrayList<>();
    private final SortedMap<String, String> removed = new TreeMap<>();
    private int rounds;

    private CompileErrorPruner(SortedMap<String, String> files, boolean forChecks, Function<Located, String> reasons) {
        this.files = new TreeMap<>(files);
        this.forChecks = forChecks;
        this.throwTrap = "throw "
                + (forChecks ? NotCompiled.class.getName() + ".reached(\"" : Trap.class.getName() + ".notCompiled(\"");
        this.reasons = reasons;
    }

    static CompileErrorPruner ofOwnTests(SortedMap<String, String> files, Function<Located, String> reasons) {
        return new CompileErrorPruner(files, false, reasons);
    }

    /** For an instructor's tests. No cut may weaken a test, so removing a fixture removes its class too. */
    public static CompileErrorPruner ofChecks(SortedMap<String, String> files, Function<Located, String> reasons) {
        return new CompileErrorPruner(files, true, reasons);
    }

    /**
     * A source without some types or members, their comments, and the imports that only they use.
     *
     * @param names such as {@code bank.AccountTest#overdraws}
     * @param unknown makes the error for a name that the source lacks
     */
    public static String without(String file, String text, List<String> names, Function<String, UsageError> unknown) {
        if (names.isEmpty()) {
            return text;
        }
        SourceMembers members = new SourceMembers(file, text);
        for (String name : names) {
            if (members.named(name).isEmpty()) {
                throw unknown.apply(name);
            }
        }
        return members.without(names);
    }

    public SortedMap<String, String> files() {
        return files;
    }

    List<UngradedCode> leftOut() {
        return leftOut;
    }

    /** Why each type or member was removed, by its full name. */
    public SortedMap<String, String> removed() {
        return removed;
    }

    /** Cuts out the code that has the errors. Returns false if no error is in these sources. */
    public boolean cut(List<Located> errors) {
        rounds++;
        Map<String, List<Located>> byFile = errors.stream()
                .filter(error -> files.containsKey(error.source().fileName()))
                .collect(Collectors.groupingBy(error -> error.source().fileName(), TreeMap::new, Collectors.toList()));
        Map<String, String> removalReasons = new HashMap<>();
        if (forChecks) {
            removed.forEach((name, reason) -> removalReasons.putIfAbsent(ClassFiles.simpleName(name), reason));
        }
        byFile.values().forEach(ofFile -> cutInFile(ofFile, error -> reason(error, removalReasons)));
        return !byFile.isEmpty();
    }

    /** If the error is the use of a member that an earlier round removed, returns the reason for that removal. */
    private String reason(Located error, Map<String, String> removalReasons) {
        String reason = error.unknownName()
                .map(removalReasons::get)
                .orElseGet(() -> reasons.apply(error))
                .replaceAll("\\p{Cntrl}", " ");
        return reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX));
    }

    private void cutInFile(List<Located> errors, Function<Located, String> reason) {
        SourceText file = errors.get(0).source();
        SourceMembers members = new SourceMembers(file);
        StringBuilder text = new StringBuilder(file.getCharContent(true));
        List<Located> left = forChecks ? errors : blankUnknownAnnotations(text, errors, members);
        // Cut from the end, so that the positions of earlier members stay valid.
        SortedMap<Member, Located> broken = new TreeMap<>(
                Comparator.comparingInt((Member member) -> member.span().start())
                        .reversed());
        for (Located error : left) {
            Optional<Member> member = members.around(error.position())
                    .filter(one -> !forChecks
                            || !one.isImplicit()
                            || trappableBody(error, one, text).isPresent())
                    .reduce((outer, inner) -> inner);
            if (rounds > MEMBER_CUT_ROUNDS_MAX || member.isEmpty()) {
                removeFile(file, error.line(), Verdict.NOT_COMPILED, reason.apply(error));
                return;
            }
            broken.putIfAbsent(member.get(), error);
        }
        broken.forEach((member, error) -> {
            if (broken.keySet().stream().noneMatch(outer -> encloses(outer, member))) {
                cutMember(text, member, error, reason.apply(error), members);
            }
        });
        files.put(file.fileName(), text.toString());
    }

    /** Blanks annotations such as {@code @NotNull} from libraries that the kit lacks. Returns the other errors. */
    private static List<Located> blankUnknownAnnotations(
            StringBuilder text, List<Located> errors, SourceMembers members) {
        List<Integer> unknown = errors.stream()
                .filter(error -> error.unknownName().isPresent())
                .map(Located::position)
                .toList();
        List<Located> left = new ArrayList<>(errors);
        if (!unknown.isEmpty()) {
            members.inertAnnotations().forEach((name, annotation) -> {
                if (unknown.stream().anyMatch(name::contains)) {
                    String blanks =
                            text.substring(annotation.start(), annotation.end()).replaceAll("[^\n]", " ");
                    text.replace(annotation.start(), annotation.end(), blanks);
                    left.removeIf(error -> annotation.contains(error.position()));
                }
            });
        }
        return left;
    }

    private static boolean encloses(Member outer, Member inner) {
        return !outer.equals(inner) && outer.span().contains(inner.span().start());
    }

    /** The member's body, if it contains the error and is not a trap already. */
    private Optional<Span> trappableBody(Located error, Member member, StringBuilder text) {
        return member.body()
                .filter(span -> span.contains(error.position()))
                .filter(span -> !text.substring(span.start(), span.end()).contains(throwTrap));
    }

    private void cutMember(StringBuilder text, Member member, Located error, String reason, SourceMembers members) {
        Optional<Span> body = trappableBody(error, member, text);
        Span span = body.orElse(member.span());
        String before = new Span(span.start(), error.position()).lineEndsIn(text);
        String after = new Span(error.position(), span.end()).lineEndsIn(text);
        if (body.isPresent()) {
            String literal = reason.replace("\\", "\\\\").replace("\"", "\\\"");
            text.replace(span.start(), span.end(), "{" + before + throwTrap + literal + "\");" + after + "}");
            return;
        }
        text.replace(span.start(), span.end(), before + after);
        if (!member.isImport()) {
            removed.put(member.name(), reason);
            recordLeftOut(members.testsIn(span), error.source(), error.line(), Verdict.NOT_COMPILED, reason);
        }
    }

    void removeFile(SourceText file, int line, Verdict cause, String reason) {
        SourceOutline.of(file.fileName(), files.remove(file.fileName()))
                .qualifiedTypes()
                .forEach(type -> removed.put(type, reason));
        recordLeftOut(new SourceMembers(file).testsIn(WHOLE_FILE), file, line, cause, reason);
    }

    private void recordLeftOut(List<String> tests, SourceText file, int line, Verdict cause, String reason) {
        if (tests.isEmpty()) {
            leftOut.add(new UngradedCode(Optional.empty(), file.fileName(), line, cause, reason));
        }
        tests.forEach(test -> leftOut.add(new UngradedCode(Optional.of(test), file.fileName(), line, cause, reason)));
    }
}
