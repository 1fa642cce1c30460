package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.compiler.SourceMembers;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SourceOutline;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds a submission's own copies of an imported lab's given types, which the grader replaces with its own. */
final class GivenTypeCopies {

    private final PackageRelocation relocation;
    private final Map<String, String> given = new TreeMap<>();

    GivenTypeCopies(Lab lab) {
        relocation = PackageRelocation.of(lab);
        lab.project()
                .given()
                .forEach((file, text) ->
                        SourceOutline.of(file, text).qualifiedTypes().forEach(type -> given.put(type, text)));
    }

    /** The simple names of the given types that the source declares with changed code. */
    List<String> changedIn(String file, String source) {
        String text = relocation.move(source);
        return SourceOutline.of(file, text).qualifiedTypes().stream()
                .filter(type -> given.containsKey(type) && !code(text, type).equals(code(given.get(type), type)))
                .map(ClassFiles::simpleName)
                .toList();
    }

    /** The tokens of a top-level type, from its name to its last brace. */
    private static List<String> code(String text, String type) {
        List<String> tokens = JavaLexer.tokens(text);
        if (SourceOutline.of(text).isCompact()) {
            return tokens;
        }
        int start = IntStream.range(0, tokens.size())
                .filter(i -> tokens.get(i).equals(ClassFiles.simpleName(type)) && JavaLexer.declaresType(tokens, i))
                .findFirst()
                .orElse(0);
        int depth = 0;
        for (int end = start; end < tokens.size(); end++) {
            if (tokens.get(end).equals("{")) {
                depth++;
            } else if (tokens.get(end).equals("}") && --depth == 0) {
                return tokens.subList(start, end);
            }
        }
        return tokens;
    }

    /** Removes the given types from a source that is already in the project's packages. */
    String removeFrom(String file, String text) {
        List<String> types = SourceOutline.of(file, text).qualifiedTypes();
        List<String> copies = types.stream().filter(given::containsKey).toList();
        if (copies.isEmpty()) {
            return text;
        }
        return copies.equals(types) ? "" : new SourceMembers(text).without(copies);
    }
}
