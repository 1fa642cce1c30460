package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A summary of one Java source file: its package and top-level types. The file need not compile.
 *
 * @param packageName empty if it names none
 * @param types the simple names of its top-level types
 * @param publicType the first of them that is public
 * @param stubs how many times it throws a starter's {@code UnsupportedOperationException("TODO ...")}
 * @param codeHash equal for files that differ only in layout, comments and encoding
 * @param beginsLikeJava whether its first word can begin a Java file
 */
public record SourceOutline(
        String packageName,
        List<String> types,
        Optional<String> publicType,
        int stubs,
        String codeHash,
        boolean beginsLikeJava) {

    private static final Set<String> FIRST_WORDS = Set.of("package", "import", "public", "final", "class");

    /** Names of types and packages become names of files, which systems limit. */
    private static final int NAME_CHARS_MAX = 80;

    public static SourceOutline of(String text) {
        List<String> tokens = JavaLexer.tokens(text.replace("\r\n", "\n"));
        List<String> types = new ArrayList<>();
        Optional<String> publicType = Optional.empty();
        boolean isPublic = false;
        int depth = 0;
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (token.equals("{") || token.equals("}")) {
                depth = Math.max(0, depth + (token.equals("{") ? 1 : -1));
            } else if (depth == 0 && JavaLexer.declaresType(tokens, i) && token.length() <= NAME_CHARS_MAX) {
                types.add(token);
                publicType = isPublic && publicType.isEmpty() ? Optional.of(token) : publicType;
                isPublic = false;
            } else {
                isPublic |= depth == 0 && token.equals("public");
            }
        }
        return new SourceOutline(
                packageIn(tokens),
                types,
                publicType,
                stubsIn(tokens),
                new Sha256().add(String.join(" ", tokens)).hex(),
                FIRST_WORDS.contains(JavaLexer.at(tokens, 0)));
    }

    public String qualified(String type) {
        return ClassFiles.qualified(packageName, type);
    }

    public List<String> qualifiedTypes() {
        return types.stream().map(this::qualified).toList();
    }

    /** Its package as a folder, relative to the base package if it is below that. */
    public String folderFrom(String base) {
        String ownPrefix = qualified("");
        String prefix = ClassFiles.qualified(base, "");
        if (base.isEmpty()) {
            // A file without a package will be compiled in the package of its lab.
            ownPrefix = ownPrefix.replaceFirst("^gossipkit\\.exercise\\.\\w+\\.", "");
        }
        return (ownPrefix.startsWith(prefix) ? ownPrefix.substring(prefix.length()) : ownPrefix).replace('.', '/');
    }

    /** The file name that javac expects, given the name under which the learner saved the file. */
    public String fileName(String saved) {
        return publicType
                .or(() -> types.stream()
                        .filter(type -> saved.equals(type + ".java"))
                        .findFirst())
                .or(() -> types.stream().findFirst())
                .map(type -> type + ".java")
                .orElse(saved);
    }

    private static String packageIn(List<String> tokens) {
        int keyword = tokens.indexOf("package");
        String name = keyword < 0 ? "" : String.join(".", JavaLexer.dottedName(tokens, keyword + 1));
        return name.substring(0, Math.min(name.length(), 2 * NAME_CHARS_MAX));
    }

    private static int stubsIn(List<String> tokens) {
        return (int) IntStream.range(0, tokens.size())
                .filter(i -> StarterTodo.isStub(tokens.get(i), JavaLexer.at(tokens, i + 2)))
                .count();
    }
}
