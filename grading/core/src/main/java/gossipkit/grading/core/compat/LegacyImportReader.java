package gossipkit.grading.core.compat;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.BundledLab;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.PackageRelocation;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SourceOutline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a lab that release 1.2.0 or 1.3.0 imported, and converts it to today's project layout. Those releases moved all
 * classes into the kit's packages, and put stubs beside the tests. The conversion drops the stubs, and moves the rest
 * into one package. A stub is a reference class without code.
 */
public final class LegacyImportReader {

    private static final Pattern FINDS_BY_NAME = Pattern.compile(
            "\\b(forName|loadClass|get(Canonical|Type)Name|(getClass\\(\\)|class|Type\\(\\))\\s*\\.getName)\\b");

    private final String lab;
    private final Path root;
    private final Path cardFile;
    private final CardNode exercise;
    private final CardNode imported;
    private final List<String> classes;
    private final Map<Path, String> tests;

    private LegacyImportReader(CourseFolder course, String lab, CardNode exercise) {
        this.lab = lab;
        this.root = course.labs().resolve(lab);
        this.cardFile = course.card(lab);
        this.exercise = exercise;
        this.imported = exercise.get("imported");
        this.classes = imported.find("classes").isPresent() ? imported.texts("classes") : exercise.texts("class");
        this.tests = sourcesIn("tests/src/main/java");
    }

    /** The sources of a course's lab in any layout, with its hidden checks; empty if the lab is not an imported one. */
    public static Optional<BundledLab> orCurrent(CourseFolder course, String lab) {
        Optional<ProjectSources> sources = course.isProject(lab)
                ? Optional.of(new ProjectFolder(course.labs().resolve(lab)).sources())
                : CardNode.read(course.card(lab).toString(), TextFile.read(course.card(lab)))
                        .find("exercise")
                        .filter(exercise -> exercise.find("imported").isPresent())
                        .map(exercise -> new LegacyImportReader(course, lab, exercise).sources());
        return sources.map(found ->
                found.withHiddenChecks(lab, CourseFolder.entries(course.checks().resolve(lab))));
    }

    /** Whether {@code mutation-report.json} counts a mutant that an import has generated, as 1.3.0 did for its labs. */
    public static boolean countsInReport(KnownMutant generated) {
        return generated.lab().project().isConverted();
    }

    private ProjectSources sources() {
        // Release 1.2.0 kept the given types in a package of their own.
        Map<Path, String> api = sourcesIn("exercise/src/main/java");
        api.keySet().removeIf(file -> file.startsWith(root.resolve("exercise/src/main/java/gossipkit/exercise")));
        ProjectOutline outline = outline(api.values());
        ProjectSources sources = new ProjectSources(cardFile, outline);
        String solution = "solution/src/main/java/gossipkit/solution/" + lab;
        sourcesIn(solution)
                .keySet()
                .forEach(file -> sources.addReference(PathOrder.nameIn(root.resolve(solution), file), file));
        api.forEach((file, text) -> sources.addSource(Folder.GIVEN, /* hidden= */ false, file, text));
        addTests(sources, outline);
        addResources(sources);
        return sources;
    }

    /** The outline that 1.2.0 and 1.3.0 implied. Its flags: converted, assertions, includeDisabled, isolateTests. */
    private ProjectOutline outline(Collection<String> api) {
        String target = imported.find("runsIn")
                .map(CardNode::text)
                .orElseGet(() -> dependsOnFullNames() ? "" : "gossipkit.exercise." + lab);
        UnaryOperator<String> inTarget = name -> ClassFiles.qualified(target, name);
        return new ProjectOutline(
                inTarget.apply(exercise.get("class").text()),
                classes.stream().map(inTarget).toList(),
                Stream.concat(
                                imported.texts("given").stream().map(inTarget),
                                api.stream().flatMap(text -> SourceOutline.of(text).qualifiedTypes().stream()))
                        .toList(),
                imported.texts("packages"),
                true,
                // Release 1.2.0, whose labs had an interface, ran submissions without assertions.
                exercise.find("implements").isEmpty(),
                false,
                // These releases ran each test alone, and their labs keep their scores.
                true);
    }

    /**
     * Whether the tests depend on class names, so that the lab must move back to the default package. Other labs stay
     * in a package, because Java cannot import the members of a class in the default package.
     */
    private boolean dependsOnFullNames() {
        Pattern nameInText = Pattern.compile("\"(class )?(" + typesRegex() + ")[#$@:]");
        return exercise.find("implements").isEmpty()
                && tests.values().stream().anyMatch(FINDS_BY_NAME.asPredicate().or(nameInText.asPredicate()));
    }

    private String typesRegex() {
        return tests.values().stream()
                .flatMap(text -> SourceOutline.of(text).types().stream())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
    }

    private void addTests(ProjectSources sources, ProjectOutline outline) {
        PackageRelocation relocation = PackageRelocation.ofChecks(lab, outline);
        Path folder = root.resolve("tests/src/main/java/gossipkit/tests/" + lab);
        List<Path> hidden = new ArrayList<>();
        tests.forEach((file, text) -> {
            String name = PathOrder.nameIn(folder, file).replace(".java", "");
            if (file.startsWith(folder.resolve("hidden"))) {
                hidden.add(file);
            } else if (!classes.contains(name)) {
                Folder role = imported.texts("given").contains(name) ? Folder.GIVEN : Folder.TESTS;
                sources.addSource(role, /* hidden= */ false, file, relocation.move(withNamesInStrings(text, outline)));
            }
        });
        sources.withHiddenChecks(lab, hidden);
    }

    /** Renames classes in strings, such as {@code Class.forName("shop.model.Cart")} or in {@code @MethodSource}. */
    private String withNamesInStrings(String text, ProjectOutline outline) {
        String moved = text;
        for (String old : outline.otherPackages()) {
            moved = moved.replaceAll(
                    "\"" + Pattern.quote(old) + "\\.(" + typesRegex() + ")(?=[\"#$])",
                    "\"" + ClassFiles.qualified(outline.mainPackage(), "$1"));
        }
        return moved;
    }

    private void addResources(ProjectSources sources) {
        for (String module : List.of("exercise", "tests")) {
            Path top = root.resolve(module + "/src/main/resources");
            for (Path file : CourseFolder.files(top)) {
                String path = PathOrder.nameIn(top, file);
                boolean hidden = path.startsWith(ProjectJar.rootOf(lab) + "hidden/");
                String name = path.replaceFirst("^" + ProjectJar.rootOf(lab) + "(resources/|hidden/)?", "");
                if (!file.equals(cardFile)) {
                    sources.addFile(Folder.RESOURCES, hidden, name, file);
                }
            }
        }
    }

    private Map<Path, String> sourcesIn(String folder) {
        Map<Path, String> texts = new LinkedHashMap<>();
        CourseFolder.files(root.resolve(folder)).stream()
                .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                .forEach(file -> texts.put(file, ProjectSources.text(file)));
        return texts;
    }
}
