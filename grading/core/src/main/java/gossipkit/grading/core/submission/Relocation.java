package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Moves sources from the packages that an exercise was written in to those of its lab. Lines keep their numbers.
 *
 * @param from the old packages
 * @param names the new full name of each type that has a fixed place, by its simple name
 */
public record Relocation(Set<String> from, SortedMap<String, String> names) {

    /** For what learners hand in for that lab. Only an imported lab has old packages, and types with a fixed place. */
    static Relocation of(Lab lab) {
        SortedMap<String, String> names = new TreeMap<>();
        if (!lab.isImported()) {
            return new Relocation(Set.of(), names);
        }
        Part.Imported imported = lab.exercise().imported().orElseThrow();
        if (!lab.exercise().hasInterface()) {
            imported.given().forEach(name -> names.put(name, SubjectPackage.ofLearners(lab) + "." + name));
            return new Relocation(Set.copyOf(imported.packages()), names);
        }
        try {
            CodeSources.packageOf(lab.exercise().type()).keySet().stream()
                    .filter(name -> !name.contains("$"))
                    .forEach(name -> names.put(name.substring(name.lastIndexOf('.') + 1), name));
        } catch (IOException e) {
            throw new GraderFault("the API types of " + lab + " cannot be read: " + e.getMessage(), e);
        }
        return new Relocation(Set.copyOf(imported.packages()), names);
    }

    /** Whether a file is where the exercise was written, or in no package. */
    boolean covers(Outline file) {
        return file.packageName().isEmpty()
                || from.stream().anyMatch(old -> (file.packageName() + ".").startsWith(old + "."));
    }

    /** Whether it is a copy of the vocabulary that came with the exercise. */
    boolean isCopy(Outline file) {
        return (covers(file) || names.values().containsAll(file.qualifiedTypes()))
                && !file.types().isEmpty()
                && names.keySet().containsAll(file.types());
    }

    /** Returns all files. For an imported lab, those that its relocation covers are moved to the learners' package. */
    static SortedMap<String, String> intoLab(Lab lab, SortedMap<String, String> files) {
        return lab.isImported() ? of(lab).move(files, SubjectPackage.ofLearners(lab)) : files;
    }

    private SortedMap<String, String> move(SortedMap<String, String> files, String target) {
        Set<String> packages = new TreeSet<>(from);
        files.values().stream().map(Outline::of).filter(this::covers).forEach(file -> packages.add(file.packageName()));
        Relocation all = new Relocation(packages, names);
        SortedMap<String, String> moved = new TreeMap<>(files);
        moved.replaceAll((name, text) -> covers(Outline.of(text)) ? all.move(text, target) : text);
        return moved;
    }

    /** Moves one file to that package. A type of the old packages that has no fixed place is taken to be there too. */
    public String move(String text, String target) {
        Outline outline = Outline.of(text);
        String moved = text;
        for (String old : new TreeSet<>(from).descendingSet()) {
            if (!old.isEmpty()) {
                moved = moved.replaceAll("\\bimport\\s+" + Pattern.quote(old) + "\\.\\*\\s*;", "");
                moved = Pattern.compile("(?<![\\w.\"])" + Pattern.quote(old) + "\\.(\\p{Lu}[\\p{L}\\w]*)")
                        .matcher(moved)
                        .replaceAll(type -> Matcher.quoteReplacement(
                                names.getOrDefault(type.group(1), target + "." + type.group(1))));
            }
        }
        String head = "package " + target + ";" + imports(moved, outline, target);
        return outline.packageName().isEmpty()
                ? head + " " + moved
                : moved.replaceFirst(
                        "\\bpackage\\s+" + Pattern.quote(outline.packageName()) + "\\s*;",
                        Matcher.quoteReplacement(head));
    }

    /**
     * Imports types one by one: with a star, a {@code Stack} of the vocabulary would clash with that of {@code
     * java.util.*}.
     */
    private String imports(String text, Outline outline, String target) {
        Set<String> words = new HashSet<>(JavaLexer.tokens(text));
        return names.entrySet().stream()
                .filter(type ->
                        words.contains(type.getKey()) && !outline.types().contains(type.getKey()))
                .filter(type -> !type.getValue().equals(target + "." + type.getKey()))
                .filter(type -> !Pattern.compile("\\bimport\\s+[\\w.]+\\." + Pattern.quote(type.getKey()) + "\\s*;")
                        .matcher(text)
                        .find())
                .map(type -> " import " + type.getValue() + ";")
                .collect(Collectors.joining());
    }
}
