package gossipkit.grading.importer;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.SourceMembers;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.imported.SolutionMarkers;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.core.submission.TypeReferences;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Java file of the project that {@code lab import} reads, with the names that it declares and uses.
 *
 * @param path its path relative to the project, or to a starter that lies elsewhere
 * @param types the simple names of its top-level types, first the one that the file is named after
 * @param words the tokens of its text
 */
record ExerciseSource(
        Path file,
        String path,
        String packageName,
        List<String> types,
        String text,
        Set<String> words,
        TypeReferences references) {
    /** In tokens that are joined by spaces: a list of supertypes, or the name of an annotation. */
    private static final Pattern HEADER_OR_ANNOTATION =
            Pattern.compile(" (extends|implements) [^{;]*|(?<!\\S)@ (\\S+ \\. )*\\S+");

    static ExerciseSource read(String path, Path file) {
        return of(path, file, ProjectSources.text(file));
    }

    /** A file with a syntax error counts as one type with the file's name. */
    static ExerciseSource of(String path, Path file, String text) {
        String name = file.getFileName().toString().replace(".java", "");
        List<String> types = JavaText.parse(file, text).stream()
                .flatMap(whole -> whole.types().stream())
                .map(type -> type.getSimpleName().toString())
                .sorted(Comparator.comparing(type -> !type.equals(name)))
                .toList();
        String packageName = SourceOutline.of(text).packageName();
        return new ExerciseSource(
                file,
                path,
                packageName,
                types.isEmpty() ? List.of(name) : types,
                text,
                wordsIn(text),
                new TypeReferences(text));
    }

    static Set<String> wordsIn(String text) {
        return new HashSet<>(JavaLexer.tokens(text));
    }

    String name() {
        return types.get(0);
    }

    boolean isCompact() {
        return SourceOutline.of(text).isCompact();
    }

    SourceMembers members() {
        return new SourceMembers(file.getFileName().toString(), text);
    }

    String qualifiedName() {
        return qualified(name());
    }

    List<String> qualifiedNames() {
        return types.stream().map(this::qualified).toList();
    }

    private String qualified(String type) {
        return ClassFiles.qualified(packageName, type);
    }

    /** The folders above those of its package, such as {@code src/main/java/}. */
    String sourceRoot() {
        String folder = "/" + path.replaceFirst("[^/]*$", "");
        return folder.replaceFirst("/" + Pattern.quote(packageName.replace('.', '/')) + "/$", "/")
                .substring(1);
    }

    /** Its path below a folder of sources, such as {@code bank/Account.java}. */
    String inPackage() {
        return qualified("").replace('.', '/') + file.getFileName();
    }

    /** Whether an option means this file: by one of its classes, by its path, or by a folder. */
    boolean isNamed(String name) {
        return types.contains(name) || qualifiedNames().contains(name) || ExerciseFolder.liesIn(path, name);
    }

    boolean usesTestLibrary() {
        return extendsTestCase() || references.qualified().stream().anyMatch(TestLibrary::isTestImport);
    }

    boolean declaresTests() {
        return extendsTestCase() || usesTestLibrary() && references.mayDeclareTests();
    }

    private boolean extendsTestCase() {
        List<String> tokens = JavaLexer.tokens(text);
        return IntStream.range(0, tokens.size())
                .filter(i -> tokens.get(i).equals("extends"))
                .anyMatch(i ->
                        String.join(".", JavaLexer.dottedName(tokens, i + 1)).endsWith("TestCase"));
    }

    /** Whether this file's code names a type that the other file declares. */
    boolean uses(ExerciseSource other) {
        return other.types.stream().filter(words::contains).anyMatch(type -> resolvesTo(other, type));
    }

    /** Whether this file may have a type of the other file as a supertype or as an annotation. */
    boolean buildsOn(ExerciseSource other) {
        return uses(other)
                && HEADER_OR_ANNOTATION
                        .matcher(String.join(" ", JavaLexer.tokens(text)))
                        .results()
                        .anyMatch(part -> Stream.of(part.group().split(" ")).anyMatch(other.types::contains));
    }

    private boolean resolvesTo(ExerciseSource other, String type) {
        return references.qualified().contains(other.qualified(type))
                || references.importedPackages().contains(other.packageName)
                || packageName.equals(other.packageName) && !references.importsType(type);
    }

    /** Whether a string literal in this file names the other file's class, as for {@code Class.forName}. */
    boolean quotes(ExerciseSource other) {
        return Stream.of("\"", "#", "$").anyMatch(end -> text.contains("\"" + other.qualifiedName() + end));
    }

    /** Its string literals, without the quotation marks. */
    Stream<String> strings() {
        return words.stream()
                .filter(word -> word.matches("\".+\""))
                .map(word -> word.substring(1, word.length() - 1))
                .sorted();
    }

    /** The parts that comments such as {@code BEGIN SOLUTION} keep from learners. */
    List<SolutionMarkers.Region> marked() {
        return SolutionMarkers.in(path, text);
    }

    static boolean isIn(List<SolutionMarkers.Region> regions, int position) {
        return regions.stream().anyMatch(region -> region.start() <= position && position < region.end());
    }

    boolean hasMarkedSolution() {
        return marked().stream()
                .anyMatch(part -> part.isSolution()
                        && !JavaLexer.tokens(text.substring(part.start(), part.end()))
                                .isEmpty());
    }

    /** The same file with another text, to try whether that compiles. */
    ExerciseSource withText(String other) {
        return new ExerciseSource(file, path, packageName, types, other, wordsIn(other), new TypeReferences(other));
    }

    boolean hasSameCode(ExerciseSource other) {
        return SourceNormalizer.ofJava(text).equals(SourceNormalizer.ofJava(other.text));
    }

    UsageError refusal(String why) {
        return new UsageError(file + ": " + name() + " " + why);
    }

    @Override
    public int hashCode() {
        return file.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExerciseSource source && file.equals(source.file);
    }
}
