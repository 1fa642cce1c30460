package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseSettings;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a course's classes and settings to a handout's or package's grader, which then needs no {@code --course}.
 *
 * @param labs the labs to grade; nothing of other labs is added, since they may be next month's exam
 */
record CourseClasses(KitFolder kit, Collection<Lab> labs) {

    /** Adds the course's API types, checks and settings to the entries of the grader's jars. */
    void addTo(Map<String, SortedMap<String, byte[]>> modules, boolean withHidden) throws IOException {
        modules.get("gossipkit-exercise").putAll(entries(ActiveCourse.vocabularies(), "exercise"));
        SortedMap<String, byte[]> checks = modules.get("gossipkit-tests");
        checks.putAll(entries(ActiveCourse.checks(), "tests"));
        for (Lab lab : labs) {
            checks.putAll(HandoutForm.of(lab).graderEntries(kit, withHidden));
        }
        checks.keySet().removeIf(path -> !withHidden && Contents.isHidden(path));
        String added = addedClasses();
        if (!added.isEmpty()) {
            checks.put(ActiveCourse.ADDED_CLASSES, added.getBytes(StandardCharsets.UTF_8));
        }
        if (ActiveCourse.settings().isPresent()) {
            checks.put(ActiveCourse.SETTINGS, CourseSettings.textFor(labs).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The names of the visible classes that the course adds to the kit's labs, a line each. */
    private String addedClasses() {
        return labs.stream()
                .flatMap(lab ->
                        CheckCatalogue.shownClasses(lab).stream().filter(type -> ActiveCourse.adds(lab.id(), type)))
                .map(type -> type.getName() + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    /** The sources of the visible checks that the course adds to a lab of the kit, by their paths in a jar. */
    static SortedMap<String, byte[]> visibleSources(Lab lab) throws IOException {
        SortedMap<String, Path> files = ActiveCourse.folder()
                .map(course -> course.visibleSources(lab.id()))
                .orElseGet(TreeMap::new);
        SortedMap<String, byte[]> sources = new TreeMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            sources.put(file.getKey(), PortableFiles.read(file.getValue()));
        }
        return sources;
    }

    private SortedMap<String, byte[]> entries(Optional<Path> jar, String module) throws IOException {
        Predicate<String> wanted = entry -> labs.stream().anyMatch(lab -> belongsTo(lab, module, entry));
        return jar.isPresent() ? CodeSources.contents(jar.get(), wanted) : new TreeMap<>();
    }

    /** A course's own lab may use any package, so it owns each entry for which it has a source file. */
    private boolean belongsTo(Lab lab, String module, String entry) {
        Path main = kit.rootOf(lab).resolve(module + "/src/main");
        return entry.matches("gossipkit/(tests/)?" + lab + "/.*")
                || ActiveCourse.owns(lab.id())
                        && Stream.of("resources/" + entry, "java/" + entry.replaceFirst("(\\$.*)?\\.class$", ".java"))
                                .anyMatch(source -> Files.exists(main.resolve(source)));
    }
}
