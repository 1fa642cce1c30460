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
 * @param isCompact whether it is a compact source file, whose only top-level class has the name of the file
 */
public record SourceOutline(
        String packageName,
        List<String> types,
        Optional<String> publicType,
        int stubs,
        String codeHash,
        boolean beginsLikeJava,
        boolean isCompact) {

    private static final Set<String> FIRST_WORDS = Set.of("package", "import", "public", "final", "class");

    /** Names of types and packages become names of files, which systems limit. */
    private static final int NAME_CHARS_MAX = 80;

    /** The outline of the file with that name or path. */
    public static SourceOutline of(String file, String text) {
        return of(text).savedAs(file);
    }

    /** The outline of a text without a name. A compact source file then has no type. */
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
        boolean isCompact = isCompact(tokens);
        String first = JavaLexer.at(tokens, 0);
        return new SourceOutline(
                packageIn(tokens),
                isCompact ? List.of() : types,
                isCompact ? Optional.empty() : publicType,
                stubsIn(tokens),
                new Sha256().add(String.join(" ", tokens)).hex(),
                FIRST_WORDS.contains(first) || isCompact && JavaLexer.isWord(first),
                isCompact);
    }

    /** Whether {@code main} stands outside any class, and not just because a closing brace is too many. */
    private static boolean isCompact(List<String> tokens) {
        boolean hasMain = false;
        int depth = 0;
        for (int i = 0; i < tokens.size() && depth >= 0; i++) {
            switch (tokens.get(i)) {
                case "{" -> depth++;
                case "}" -> depth--;
                default ->
                    hasMain |= depth == 0
                            && tokens.get(i).equals("main")
                            && JavaLexer.at(tokens, i - 1).equals("void");
            }
        }
        return hasMain && depth >= 0 && !tokens.contains("package");
    }

    /** Names the class of a compact source file. An ending such as {@code " (1).java.txt"} is no part of the name. */
    public SourceOutline savedAs(String file) {
        if (!isCompact) {
            return this;
        }
        String name = JavaLexer.at(JavaLexer.tokens(file.substring(file.lastIndexOf('/') + 1)), 0);
        List<String> type = JavaLexer.isWord(name) && name.length() <= NAME_CHARS_MAX ? List.of(name) : List.of();
        return new SourceOutline(packageName, type, publicType, stubs, codeHash, beginsLikeJava, true);
    }

    /** Whether it declares a top-level type of that simple name. Many systems ignore the case of a file's name. */
    public boolean declares(String type) {
        return isCompact ? types.stream().anyMatch(type::equalsIgnoreCase) : types.contains(type);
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
