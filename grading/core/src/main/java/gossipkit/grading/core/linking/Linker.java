package gossipkit.grading.core.linking;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Puts a submission in the place of the stubs that tests were compiled against. Tests are never compiled against a
 * submission, so nothing in it can change what their code means.
 *
 * @param packageName the package that the tests run in
 * @param tests their class files, by binary name
 */
public record Linker(Lab lab, String packageName, Map<String, byte[]> tests) {
    /** The JDK, and what the gate and the grader make a submission call. The gate has checked each such use. */
    private static final Pattern VISIBLE =
            Pattern.compile("(javax?|gossipkit\\.(net|tests\\.purity|grading\\.remote))\\..*");

    /** The linker for the lab's own checks. */
    public static Linker forChecks(Lab lab) {
        return new Linker(
                lab,
                lab.exercise().imported().orElseThrow().runsIn(),
                ImportedClasses.of(lab).tests());
    }

    /** Links the class files of a submission that was compiled in that package. */
    public LinkedClasses link(String ownPackage, Map<String, byte[]> own) {
        SortedMap<String, byte[]> all = ImportedClasses.of(lab).givenIn(ownPackage);
        all.putAll(own);
        Set<String> declared = all.keySet().stream().map(ClassFiles::topLevel).collect(Collectors.toSet());
        SortedMap<String, byte[]> classes = ClassFiles.renamed(all, name -> nameInRun(name, ownPackage, declared));
        classes.replaceAll((name, bytes) -> Instrumentation.counted(Instrumentation.repeatable(bytes)));
        Bridges.addTo(classes, ImportedClasses.of(lab).apiIn(packageName), tests.values());
        Part.Imported card = lab.exercise().imported().orElseThrow();
        // Release 1.2.0 ran submissions without assertions, and its labs keep their scores.
        boolean assertions = !lab.exercise().hasInterface();
        return new LinkedClasses(
                classes, qualified(card.classes()), qualified(card.given()), assertions, card.limitFactor());
    }

    /** The name of a test or of a library gets a suffix that no source can declare. So it never links to that class. */
    private String nameInRun(String name, String ownPackage, Set<String> declared) {
        String moved = ImportedClasses.move(name, ownPackage + ".", packageName);
        boolean isVisible = declared.contains(name)
                || name.startsWith(ownPackage + ".")
                || name.startsWith(lab.vocabulary() + ".")
                || VISIBLE.matcher(name).matches();
        return isVisible && !tests.containsKey(moved) ? moved : moved + "-own";
    }

    private List<String> qualified(List<String> names) {
        return names.stream()
                .map(name -> ImportedClasses.qualified(packageName, name))
                .toList();
    }
}
