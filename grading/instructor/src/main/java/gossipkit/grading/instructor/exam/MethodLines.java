package gossipkit.grading.instructor.exam;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import gossipkit.grading.core.compiler.SourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;

/** The first and the last line of a method with its comment, counted from 1. */
record MethodLines(int first, int last) {

    /** One comment directly above a declaration: a block, a Markdown comment or a line. */
    private static final Pattern COMMENT_ABOVE =
            Pattern.compile("(?m)^\\h*((?>/\\*(?s:.*?)\\*/)|(///.*\\R\\h*)*//.*)\\h*\\R\\h*\\z");

    /** The private methods of the last top-level class of a source, in their order. */
    static List<MethodLines> ofPrivateMethods(String source) {
        SourceText file = new SourceText("Source.java", source);
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(Writer.nullWriter(), null, error -> {}, SourceText.PARSE_ONLY, null, List.of(file));
        try {
            CompilationUnitTree unit = task.parse().iterator().next();
            return ofPrivateMethods(file, unit, Trees.instance(task).getSourcePositions());
        } catch (IOException e) {
            throw new UncheckedIOException("a source in memory cannot be read", e);
        }
    }

    private static List<MethodLines> ofPrivateMethods(
            SourceText file, CompilationUnitTree unit, SourcePositions positions) {
        ClassTree type = unit.getTypeDecls().stream()
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        List<MethodLines> methods = new ArrayList<>();
        for (Tree member : type.getMembers()) {
            if (isPrivateMethod(member)) {
                int start = (int) positions.getStartPosition(unit, member);
                Matcher comment =
                        COMMENT_ABOVE.matcher(file.getCharContent(true)).region(0, start);
                methods.add(new MethodLines(
                        (int) unit.getLineMap().getLineNumber(comment.find() ? comment.start() : start),
                        (int) unit.getLineMap().getLineNumber(positions.getEndPosition(unit, member) - 1)));
            }
        }
        return methods;
    }

    /** For javac, a constructor is a method without a return type. */
    private static boolean isPrivateMethod(Tree member) {
        return member instanceof MethodTree method
                && method.getReturnType() != null
                && method.getModifiers().getFlags().contains(Modifier.PRIVATE);
    }
}
