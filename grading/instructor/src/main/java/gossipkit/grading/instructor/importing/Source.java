package gossipkit.grading.instructor.importing;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ImportTree;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.SourceCode;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.importing.JavaText.Edit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A top-level type of an exercise.
 *
 * @param line where its declaration begins
 * @param text its file without the other types and their imports; lines keep their numbers
 * @param words the tokens of that text
 */
record Source(Path file, int line, String packageName, String name, String text, Set<String> words) {

    /** The types of a file. A file with a syntax error counts as one type with the file's name. */
    static List<Source> in(Path file, String text) {
        String packageName = Pattern.compile("(?m)^\\s*package\\s+([^;\\s]+)")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
        return JavaText.parse(text)
                .map(whole -> whole.types().stream()
                        .map(type -> of(file, whole, type))
                        .toList())
                .orElseGet(() -> List.of(new Source(
                        file,
                        1,
                        packageName,
                        file.getFileName().toString().replace(".java", ""),
                        text,
                        wordsIn(text))));
    }

    private static Source of(Path file, JavaText whole, ClassTree type) {
        Set<String> used = wordsIn(whole.textOf(type));
        List<Edit> cuts = new ArrayList<>();
        int previousEnd =
                whole.unit().getPackage() == null ? 0 : whole.end(whole.unit().getPackage());
        for (ImportTree one : whole.unit().getImports()) {
            if (!isNeeded(one, used)) {
                cuts.add(whole.replacing(one, ""));
            }
            previousEnd = whole.end(one);
        }
        for (ClassTree other : whole.types()) {
            if (other != type) {
                cuts.add(new Edit(previousEnd, whole.end(other), ""));
            }
            previousEnd = whole.end(other);
        }
        String text = whole.with(cuts).stripTrailing() + "\n";
        return new Source(
                file,
                whole.lineAt(whole.start(type)),
                Objects.toString(whole.unit().getPackageName(), ""),
                type.getSimpleName().toString(),
                text,
                wordsIn(text));
    }

    static boolean isNeeded(ImportTree one, Set<String> words) {
        String last = one.getQualifiedIdentifier().toString().replaceFirst(".*\\.", "");
        return last.equals("*") || words.contains(last);
    }

    static Set<String> wordsIn(String text) {
        return new HashSet<>(JavaLexer.tokens(text));
    }

    String qualifiedName() {
        return packageName.isEmpty() ? name : packageName + "." + name;
    }

    /** Whether its code names that type. */
    boolean uses(Source other) {
        if (!words.contains(other.name)) {
            return false;
        }
        boolean isImported = !other.packageName.isEmpty()
                && (text.contains(other.qualifiedName()) || text.contains(other.packageName + ".*"));
        return isImported
                || packageName.equals(other.packageName)
                        && !Pattern.compile("import\\s+[\\w.]+\\." + Pattern.quote(other.name) + "\\s*;")
                                .matcher(text)
                                .find();
    }

    /** Whether a string in it names that type, as one for {@code Class.forName} does. */
    boolean quotes(Source other) {
        return Stream.of("\"", "#", "$").anyMatch(end -> text.contains("\"" + other.qualifiedName() + end));
    }

    boolean hasSameCode(Source other) {
        return SourceCode.ofJava(text).equals(SourceCode.ofJava(other.text));
    }

    /** An error about this type. */
    UsageError refusal(String why) {
        return new UsageError(file + ", line " + line + ": " + name + " " + why);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Source source && file.equals(source.file) && name.equals(source.name);
    }
}
