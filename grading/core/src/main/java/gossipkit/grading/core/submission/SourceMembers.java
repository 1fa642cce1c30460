package gossipkit.grading.core.submission;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Where the imports, classes, fields and methods of a source file are. It need not compile. */
final class SourceMembers {

    private static final Pattern MARKS_A_TEST =
            Pattern.compile("(.*\\.)?(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|Property|Example)");

    /** The characters from {@code start} up to, but without, {@code end}. */
    record Span(int start, int end) {

        boolean contains(int position) {
            return start <= position && position < end;
        }
    }

    /**
     * @param body of a method that has one
     * @param test its class and method, if it is a test
     */
    record Member(Span span, boolean isImport, Optional<Span> body, Optional<String> test) {}

    private final List<Member> members = new ArrayList<>();
    private final CompilationUnitTree unit;
    private final SourcePositions positions;

    SourceMembers(SourceText source) {
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(Writer.nullWriter(), null, error -> {}, List.of("-proc:none"), null, List.of(source));
        try {
            unit = task.parse().iterator().next();
        } catch (IOException e) {
            throw new UncheckedIOException("a source in memory cannot be read", e);
        }
        positions = Trees.instance(task).getSourcePositions();
        unit.getImports().forEach(one -> members.add(new Member(span(one), true, Optional.empty(), Optional.empty())));
        for (Tree type : unit.getTypeDecls()) {
            if (type instanceof ClassTree declared) {
                addMembers(declared, declared.getSimpleName().toString());
            }
        }
    }

    private void addMembers(ClassTree type, String name) {
        for (Tree member : type.getMembers()) {
            Optional<MethodTree> method =
                    Optional.of(member).filter(MethodTree.class::isInstance).map(MethodTree.class::cast);
            members.add(new Member(
                    span(member),
                    false,
                    method.map(MethodTree::getBody).map(this::span),
                    method.filter(SourceMembers::isTest).map(test -> name + "." + test.getName())));
            if (member instanceof ClassTree nested) {
                addMembers(nested, name + "." + nested.getSimpleName());
            }
        }
    }

    private static boolean isTest(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(one ->
                        MARKS_A_TEST.matcher(one.getAnnotationType().toString()).matches());
    }

    private Span span(Tree tree) {
        return new Span((int) positions.getStartPosition(unit, tree), (int) positions.getEndPosition(unit, tree));
    }

    /** The innermost member around that character; empty if there is only a top-level class, or nothing. */
    Optional<Member> at(int position) {
        return members.stream()
                .filter(member -> member.span().start() >= 0 && member.span().contains(position))
                .reduce((outer, inner) -> inner);
    }

    /** The names of the tests that begin in that span. */
    List<String> testsIn(Span span) {
        return members.stream()
                .filter(member -> span.contains(member.span().start()))
                .flatMap(member -> member.test().stream())
                .toList();
    }
}
