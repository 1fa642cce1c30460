package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.TypeReferences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Moves sources for an imported lab into the packages of its project. A source moves if it has no package, or an "old"
 * one: a package of the kit for that lab, or another that the project's outline lists. Lines keep their numbers.
 */
public final class PackageRelocation {

    private final ProjectOutline project;
    private final NavigableSet<String> oldPackages;

    /** The full name of each type that the project's outline lists, by its simple name. */
    private final SortedMap<String, String> fullNames = new TreeMap<>();

    public PackageRelocation(ProjectOutline project, Collection<String> oldPackages) {
        this.project = project;
        this.oldPackages = new TreeSet<>(oldPackages);
        project.types().forEach(type -> fullNames.putIfAbsent(ClassFiles.simpleName(type), type));
        fullNames.put(ClassFiles.simpleName(project.mainClass()), project.mainClass());
    }

    /** The relocation for submissions. */
    static PackageRelocation of(Lab lab) {

        ProjectOutline project = lab.project().outline();
        List<String> oldPackages = new ArrayList<>(
                List.of(SubjectPackage.ofLearners(lab), SubjectPackage.ofReference(lab), lab.vocabulary()));
        oldPackages.remove(project.mainPackage());
        oldPackages.addAll(project.otherPackages());
        return new PackageRelocation(project, oldPackages);
    }

    /** The relocation for checks that are written in the kit's packages. */
    static PackageRelocation ofChecks(String lab, ProjectOutline project) {
        String tests = "gossipkit.tests." + LabName.inJava(lab);
        return new PackageRelocation(project, List.of(tests, tests + ".hidden", "gossipkit." + LabName.inJava(lab)));
    }

    /** Whether the file would be moved. */
    boolean covers(SourceOutline file) {
        if (file.packageName().isEmpty()) {
            // A compact source file cannot have a package.
            return !file.isCompact() && Collections.disjoint(file.types(), project.types());
        }
        return oldPackages.stream().anyMatch(old -> (file.packageName() + ".").startsWith(old + "."));
    }

    /** The full names that the types of a file have after the move. */
    List<String> typesOf(SourceOutline file) {
        if (file.isCompact() && project.types().stream().anyMatch(file::declares)) {
            return project.types().stream().filter(file::declares).toList();
        }
        String target = covers(file) ? targetOf(file) : file.packageName();
        return file.types().stream()
                .map(type -> ClassFiles.qualified(target, type))
                .toList();
    }

    private String targetOf(SourceOutline file) {
        return project.types().stream()
                .filter(type -> file.types().contains(ClassFiles.simpleName(type)) && fullNames.containsValue(type))
                .findFirst()
                .map(ClassFiles::packageName)
                .orElse(project.mainPackage());
    }

    /** Returns all files, in the packages in which they are compiled. Sub-packages of a moved package are merged. */
    static SortedMap<String, String> intoLab(Lab lab, SortedMap<String, String> files) {
        SortedMap<String, String> moved = new TreeMap<>(files);

        PackageRelocation relocation = of(lab);
        relocation.oldPackages.addAll(files.values().stream()
                .map(SourceOutline::of)
                .filter(file -> !file.packageName().isEmpty() && relocation.covers(file))
                .map(SourceOutline::packageName)
                .toList());
        moved.replaceAll((name, text) -> relocation.move(text));
        return moved;
    }

    /** Moves a file if it is in one of the old packages, and updates the qualified names in it. */
    public String move(String text) {
        SourceOutline file = SourceOutline.of(text);
        boolean moves = file.packageName().isEmpty() ? covers(file) : oldPackages.contains(file.packageName());
        String target = moves ? targetOf(file) : file.packageName();
        String moved = text;
        for (String old : oldPackages.descendingSet()) {
            moved = moved.contains(old) ? withoutPackage(old, moved, target) : moved;
        }
        if (target.equals(file.packageName()) && moved.equals(text)) {
            return text;
        }
        String head = (target.isEmpty() ? "" : "package " + target + ";") + imports(moved, file, target);
        return file.packageName().isEmpty()
                ? head + " " + moved
                : JavaLexer.replaceDeclarations(moved, "package", file.packageName()::equals, head);
    }

    /** Rewrites references to the old package. A type that the project does not list goes beside the main class. */
    private String withoutPackage(String old, String text, String target) {
        String main = project.mainPackage();
        String wildcardImport = main.isEmpty() || main.equals(target) ? "" : "import " + main + ".*;";
        // Names in strings move too, for reflection. Outside the kit's packages, such a string may be expected output.
        String notAfter = old.startsWith("gossipkit.") ? "(?<![\\w.])" : "(?<![\\w.\"])";
        String moved = Pattern.compile(notAfter + Pattern.quote(old) + "\\.(\\p{Lu}[\\p{L}\\w]*)")
                .matcher(JavaLexer.replaceDeclarations(text, "import", (old + ".*")::equals, wildcardImport))
                .replaceAll(type -> Matcher.quoteReplacement(
                        fullNames.getOrDefault(type.group(1), ClassFiles.qualified(main, type.group(1)))));
        // Nothing can be imported from the unnamed package.
        return JavaLexer.replaceDeclarations(moved, "import", name -> name.matches("\\p{Lu}\\w*"), "");
    }

    /** Imports types one by one: with a star, the project's {@code Stack} would clash with {@code java.util.*}. */
    private String imports(String text, SourceOutline outline, String target) {
        Set<String> used = new TypeReferences(text).simple();
        return fullNames.entrySet().stream()
                .filter(type -> used.contains(type.getKey()) && !outline.types().contains(type.getKey()))
                .map(Map.Entry::getValue)
                .filter(type ->
                        type.contains(".") && !ClassFiles.packageName(type).equals(target))
                .map(type -> " import " + type + ";")
                .collect(Collectors.joining());
    }
}
