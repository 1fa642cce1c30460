package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.remote.testrunner.TestMethods;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the names in a source file that may refer to types in other files, to decide which files to compile. A
 * doubtful name counts: an extra file only costs time, but a missing file is a compile error.
 */
public final class TypeReferences {

    /** Type declarations in deeper blocks are ignored. This bounds the work for a hostile file. */
    private static final int DEPTH_MAX = 8;

    private static final int NAME_PARTS_MAX = 12;

    private final List<String> tokens;
    private final Deque<Scope> scopes = new ArrayDeque<>(List.of(new Scope()));
    private final Set<String> qualified = new HashSet<>();
    private final Set<String> importedPackages = new TreeSet<>();
    private final Set<String> importedTypes = new HashSet<>();
    private final Set<String> simple;
    private int depth;
    private boolean mayDeclareTests;

    private record Scope(Set<String> used, Set<String> declared) {
        Scope() {
            this(new HashSet<>(), new HashSet<>());
        }

        Set<String> undeclared() {
            declared.forEach(used::remove);
            return used;
        }
    }

    public TypeReferences(String text) {
        tokens = JavaLexer.tokens(text);
        int index = 0;
        while (index < tokens.size()) {
            index += read(index);
        }
        while (depth > 0) {
            closeBlock();
        }
        simple = scopes.getLast().undeclared();
    }

    /** The simple names that the file neither declares nor imports one by one. */
    public Set<String> simple() {
        return simple;
    }

    /** Each dotted name, and each prefix of such a name. */
    public Set<String> qualified() {
        return qualified;
    }

    /** The packages that the file imports with a wildcard. */
    public Set<String> importedPackages() {
        return importedPackages;
    }

    public boolean importsType(String name) {
        return importedTypes.contains(name);
    }

    /** Whether an annotation looks like a test's. Courses compose their own, such as {@code PublicTest}. */
    public boolean mayDeclareTests() {
        return mayDeclareTests;
    }

    /** Reads the brace, import, declaration or name at the index. Returns how many tokens that took. */
    private int read(int index) {
        String token = tokens.get(index);
        if (token.equals("{") && ++depth <= DEPTH_MAX) {
            scopes.push(new Scope());
        } else if (token.equals("}") && depth > 0) {
            closeBlock();
        } else if (token.equals("import")) {
            return readImport(index);
        } else if (JavaLexer.declaresType(tokens, index) && depth <= DEPTH_MAX) {
            scopes.getFirst().declared().add(token);
        } else if (JavaLexer.isWord(token)) {
            return readName(index);
        }
        return 1;
    }

    private void closeBlock() {
        if (depth-- <= DEPTH_MAX) {
            Set<String> undeclared = scopes.pop().undeclared();
            scopes.getFirst().used().addAll(undeclared);
        }
    }

    private int readImport(int index) {
        boolean isStatic = JavaLexer.at(tokens, index + 1).equals("static");
        int start = index + (isStatic ? 2 : 1);
        List<String> name = JavaLexer.dottedName(tokens, start);
        addQualified(name);
        if (JavaLexer.at(tokens, start + 2 * name.size()).equals("*")) {
            importedPackages.add(String.join(".", name));
        } else if (!isStatic && !name.isEmpty()) {
            scopes.getLast().declared().add(name.getLast());
            importedTypes.add(name.getLast());
        }
        // A name of n parts has 2n - 1 tokens, with its dots.
        return start - index + Math.max(0, 2 * name.size() - 1);
    }

    private int readName(int index) {
        List<String> name = JavaLexer.dottedName(tokens, index);
        String previous = JavaLexer.at(tokens, index - 1);
        boolean isMethod = JavaLexer.at(tokens, index + 1).equals("(") && !mayPrecedeTypeAndParenthesis(previous);
        boolean mayBeNestedRecordPattern = Set.of("(", ",").contains(previous)
                && Character.isUpperCase(name.get(0).charAt(0));
        if (!isMethod || mayBeNestedRecordPattern) {
            scopes.getFirst().used().add(name.get(0));
        }
        mayDeclareTests |=
                previous.equals("@") && TestMethods.ANNOTATIONS.stream().anyMatch(name.getLast()::endsWith);
        addQualified(name);
        return 2 * name.size() - 1;
    }

    private static boolean mayPrecedeTypeAndParenthesis(String token) {
        return Set.of("new", "@", ">", "instanceof", "case").contains(token);
    }

    private void addQualified(List<String> name) {
        for (int parts = 2; parts <= Math.min(name.size(), NAME_PARTS_MAX); parts++) {
            qualified.add(String.join(".", name.subList(0, parts)));
        }
    }
}
