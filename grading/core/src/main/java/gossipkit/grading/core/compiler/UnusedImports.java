package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.JavaLexer.Token;
import gossipkit.grading.core.compiler.CompilerMessages.Located;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes a learner's imports that do not compile in the grader; editors add them by mistake. The next javac run shows
 * whether they were unused, which the text alone cannot show for a wildcard or an ambiguous name.
 */
public final class UnusedImports {
    private static final int REMARKS_MAX = 10;

    private final Set<String> simpleNames = new HashSet<>();
    private final List<String> remarks = new ArrayList<>();

    /** Blanks each import with an error, and returns whether there was any. Lines keep their numbers. */
    public boolean removeFrom(Map<String, String> files, CompilerMessages messages) {
        int before = remarks.size();
        messages.located().stream()
                .filter(error -> files.containsKey(error.source().fileName()))
                .collect(Collectors.groupingBy(Located::source, LinkedHashMap::new, Collectors.toList()))
                .forEach((source, errors) -> files.put(source.fileName(), withoutBrokenImports(source, errors)));
        return remarks.size() > before;
    }

    private String withoutBrokenImports(SourceText source, List<Located> errors) {
        String text = source.getCharContent(true);
        List<Token> tokens = JavaLexer.scan(text);
        List<String> words = tokens.stream()
                .map(Token::text)
                .takeWhile(word -> !word.equals("{"))
                .toList();
        StringBuilder edited = new StringBuilder(text);
        int first = 0;
        for (int last = 0; last < words.size(); last++) {
            if (words.get(last).equals(";")) {
                String name = importedBy(words.subList(first, last));
                int start = tokens.get(first).start();
                int end = tokens.get(last).end();
                errors.stream()
                        .filter(error -> !name.isEmpty() && start <= error.position() && error.position() < end)
                        .findFirst()
                        .ifPresent(error -> {
                            blank(edited, start, end);
                            recordRemoval(name, error);
                        });
                first = last + 1;
            }
        }
        return edited.toString();
    }

    /** The imported name; empty if the import is malformed, since a syntax error must not be forgiven. */
    private static String importedBy(List<String> words) {
        int start = JavaLexer.at(words, 1).equals("static") ? 2 : 1;
        List<String> parts = JavaLexer.dottedName(words, start);
        if (!JavaLexer.at(words, 0).equals("import") || parts.isEmpty()) {
            return "";
        }
        String name = String.join(".", parts);
        String all = String.join("", words.subList(start, words.size()));
        return all.equals(name) || all.equals(name + ".*") ? all : "";
    }

    private static void blank(StringBuilder text, int start, int end) {
        for (int i = start; i < end; i++) {
            if (!Character.isWhitespace(text.charAt(i))) {
                text.setCharAt(i, ' ');
            }
        }
    }

    private void recordRemoval(String name, Located error) {
        simpleNames.add(ClassFiles.simpleName(name));
        remarks.add(Harmless.name(error.source().fileName()) + ":" + error.line() + ": the import of "
                + Harmless.name(name)
                + " was ignored. It does not compile in the grader, and the code does not need it: delete it");
    }

    /** Overwrites the first javac run's errors with the last run's, unless removing an import may have caused one. */
    public void correct(CompilerMessages first, CompilerMessages last) {
        boolean mayBeUsed = last.located().stream()
                .flatMap(error -> error.unknownName().stream())
                .anyMatch(this::mayHaveImported);
        if (!remarks.isEmpty() && !mayBeUsed) {
            first.replaceWith(last);
        }
    }

    /** A misspelt import may have been meant for any class. */
    private boolean mayHaveImported(String name) {
        return Character.isUpperCase(name.charAt(0)) || simpleNames.contains(name) || simpleNames.contains("*");
    }

    /** A note for each of the first removed imports, safe to print. Show them only if the files then compile. */
    public List<String> remarks() {
        return remarks.stream().limit(REMARKS_MAX).toList();
    }
}
