package gossipkit.grading.importer;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a starter file from a reference file by cutting out the code between markers like {@code BEGIN SOLUTION}. */
final class MarkedStarter {

    private static final Pattern UNKNOWN_MARKER =
            Pattern.compile("(?i)/[/*]\\W*(\\w+\\W+)?(?<!your )(solution|strip|answer)\\b");

    private MarkedStarter() {}

    /** The file without its marked parts; empty if no tested method is cut, or an unknown marker remains. */
    static Optional<String> of(ExerciseSource source, SourceRoles roles) {
        JavaText tree = roles.exercise().tree(source);
        Set<String> tested = roles.with(FileRole.TESTS, FileRole.PRIVATE).stream()
                // Tests that use reflection have a method's name in a string.
                .flatMap(test -> Stream.concat(test.words().stream(), test.strings()))
                .collect(Collectors.toSet());
        StringBuilder text = new StringBuilder();
        int copiedUpTo = 0;
        boolean cutsTestedMethod = false;
        for (SolutionMarkers.Region region : source.marked()) {
            String marked = source.text().substring(region.start(), region.end());
            Optional<MethodTree> method = methodAround(region, tree)
                    .filter(any ->
                            region.isSolution() && !JavaLexer.tokens(marked).isEmpty());
            cutsTestedMethod |= method.filter(
                            one -> tested.contains(one.getName().toString()))
                    .isPresent();
            text.append(source.text(), copiedUpTo, region.start()).append(region.replacement());
            if (method.isPresent()
                    && region.replacement().isBlank()
                    && needsThrow(method.get(), source, tree, region)) {
                text.append(marked.replaceFirst("(?s)\\S.*", ""))
                        .append("throw new UnsupportedOperationException(\"TODO: "
                                + method.get().getName() + "\");")
                        .append(marked.endsWith("\n") ? "\n" : "");
            }
            copiedUpTo = region.end();
        }
        String rest = text + source.text().substring(copiedUpTo);
        return cutsTestedMethod && !UNKNOWN_MARKER.matcher(rest).find() ? Optional.of(rest) : Optional.empty();
    }

    private static Optional<MethodTree> methodAround(SolutionMarkers.Region region, JavaText tree) {
        return tree.nodes().stream()
                .map(TreePath::getLeaf)
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .filter(method -> tree.start(method) < region.start() && region.end() < tree.end(method))
                .reduce((outer, inner) -> inner);
    }

    /** Whether the region is the end of the method, and no region in the method leaves stub code. */
    private static boolean needsThrow(
            MethodTree method, ExerciseSource source, JavaText tree, SolutionMarkers.Region region) {
        return method.getReturnType() != null
                && tree.code(region.end(), tree.end(method)).equals("}")
                && source.marked().stream()
                        .filter(other -> tree.start(method) < other.start() && other.end() < tree.end(method))
                        .allMatch(other -> JavaLexer.tokens(other.replacement()).isEmpty());
    }
}
