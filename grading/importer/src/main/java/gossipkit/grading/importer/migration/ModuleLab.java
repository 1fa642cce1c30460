package gossipkit.grading.importer.migration;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.PackageRelocation;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.LabCard;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.SourceOutline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * A lab that release 1.2.0 or 1.3.0 imported into four Maven modules. Those releases moved all classes into the kit's
 * packages, and put stubs of the learners' classes beside the tests. As a project, the lab has no stubs, and one package.
 */
final class ModuleLab {

    private static final Pattern FINDS_BY_NAME = Pattern.compile(
            "\\b(forName|loadClass|get(Canonical|Type)Name|(getClass\\(\\)|class|Type\\(\\))\\s*\\.getName)\\b");
    private static final Pattern MAY_READ_BESIDE_CLASS = Pattern.compile("getResource\\w*\\b(?!\\(\"/)|CsvFileSource");

    private static final Pattern TASK_ANNOTATION =
            Pattern.compile("@(?:gossipkit\\.tests\\.)?Checks\\(\"(\\w+)\"\\) ?");

    /** The import added these sections to the instructions. Today, a handout has its own links and points. */
    private static final Pattern GENERATED_SECTIONS = Pattern.compile("""
            \\n+## Your class(es)?\\n\\nWrite .*\\(\\.\\./src/main/java/.*\\n(.+\\n){1,3}\\n?.*To see your points, run `.*`\\.$\
            |\\n+## Marking\\n\\nThe checks of a task share .* points\\.\\n(\\n\\|.*)+""", Pattern.MULTILINE);

    private final CourseFolder course;
    private final String lab;
    private final Path root;
    private final CardNode exercise;
    private final SortedMap<Path, String> tests;
    private final String newPackage;
    private final PackageRelocation relocation;
    private final ModuleLabCard card;
    private final MovedLines movedLines = new MovedLines();

    /** The files of the new lab, and the old files that they come from, by their paths in the new lab. */
    private final SortedMap<String, byte[]> files = new TreeMap<>();

    private final SortedMap<String, Path> origins = new TreeMap<>();

    ModuleLab(CourseFolder course, String lab) {
        this.course = course;
        this.lab = lab;
        root = course.labs().resolve(lab);
        String text = TextFile.read(course.card(lab));
        CardNode oldCard = CardNode.read(course.card(lab).toString(), text);
        LabCard.read(oldCard, ProjectJar.of(Map.of())); // Reports a mistake with its line in the old file.
        exercise = oldCard.get("exercise");
        card = new ModuleLabCard(text);
        tests = sourcesIn("tests/src/main/java");
        newPackage = exercise.get("imported")
                .find("runsIn")
                .map(CardNode::text)
                .orElseGet(() -> dependsOnFullNames() ? "" : "gossipkit.exercise." + lab);
        String main = ClassFiles.qualified(newPackage, exercise.get("class").text());
        relocation = new PackageRelocation(
                new ProjectOutline(main, false, List.of(main), List.of(), List.of(), false, false),
                Stream.of("%s", "exercise.%s", "solution.%s", "tests.%s", "tests.%s.hidden")
                        .map(name -> "gossipkit." + name.formatted(lab))
                        .filter(name -> !name.equals(newPackage))
                        .toList());
    }

    /** Writes the lab in today's form into an empty folder. Throws a {@link UsageError} if it does not compile. */
    void writeAsProject(Path folder, JavaRelease release) throws IOException {
        addReference();
        addTests();
        addExercise();
        addResources();
        addInstructions();
        addMutants();
        CodeSources.write(files, folder);
        Files.writeString(folder.resolve("lab.yaml"), card.text());
        try {
            card.addWeights(ProjectBuild.lab(ProjectSources.of(course, lab, folder), release));
        } catch (UsageError mistake) {
            throw new UsageError(withOldPaths(mistake.getMessage(), folder), mistake);
        }
        Files.writeString(folder.resolve("lab.yaml"), card.text());
        new StrictLimitsKey(course, lab, folder).add(release);
        refitMutantsOfCourse();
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

    private void addReference() {
        sourcesIn("solution/src/main/java").forEach((file, text) -> {
            movedLines.add(text, relocation.move(text));
            addSource("src/main/java", file, text, FileRole.LEARNER);
        });
    }

    private void addTests() {
        CardNode imported = exercise.get("imported");
        List<String> stubs = imported.find("classes").isPresent() ? imported.texts("classes") : exercise.texts("class");
        SortedMap<Path, String> hidden = new TreeMap<>(PathOrder.PORTABLE);
        tests.forEach((file, text) -> {
            if (file.getParent().endsWith(lab + "/hidden")) {
                hidden.put(file, text);
            } else if (imported.texts("given").contains(typeOf(file))) {
                addSource("src/main/java", file, withNamesInStrings(text), FileRole.GIVEN);
            } else if (!stubs.contains(typeOf(file))) {
                addSource("src/test/java", file, withoutTask(withNamesInStrings(text)), FileRole.TESTS);
            }
        });
        for (Path file : List.copyOf(hidden.keySet())) {
            if (files.keySet().stream().anyMatch(path -> path.endsWith("/" + file.getFileName()))) {
                hidden.replaceAll(
                        (any, text) -> JavaLexer.rename(text, typeOf(file), CourseFolder.NAMESAKE + typeOf(file)));
            }
        }
        hidden.forEach((file, text) -> addSource("hidden/src/test/java", file, withoutTask(text), FileRole.PRIVATE));
    }

    /** Renames classes in strings, such as {@code Class.forName("shop.model.Cart")} or in {@code @MethodSource}. */
    private String withNamesInStrings(String text) {
        String moved = text;
        for (String old : exercise.get("imported").texts("packages")) {
            moved = moved.replaceAll(
                    "\"" + Pattern.quote(old) + "\\.(" + typesRegex() + ")(?=[\"#$])",
                    "\"" + ClassFiles.qualified(newPackage, "$1"));
        }
        return moved;
    }

    /** Moves the task of a file's first class from its annotation to {@code lab.yaml}: a project compiles without the kit. */
    private String withoutTask(String text) {
        Matcher annotation = TASK_ANNOTATION.matcher(text);
        boolean isOnFirstClass = annotation.find()
                && !JavaLexer.tokens(text.substring(0, annotation.start())).contains("{");
        if (!isOnFirstClass || exercise.get("items").find(annotation.group(1)).isEmpty()) {
            return text;
        }
        card.addTestClass(
                annotation.group(1),
                ClassFiles.qualified(newPackage, SourceOutline.of(text).types().get(0)));
        String rest = annotation.replaceFirst("");
        return rest.contains("@Checks")
                ? rest
                : JavaLexer.replaceDeclarations(rest, "import", "gossipkit.tests.Checks"::equals, "");
    }

    /** Release 1.2.0 kept the given types in a package of their own. In 1.3.0, the starter has copies of them. */
    private void addExercise() {
        sourcesIn("exercise/src/main/java").forEach((file, text) -> {
            if (!file.startsWith(root.resolve("exercise/src/main/java/gossipkit/exercise"))) {
                addSource("src/main/java", file, text, FileRole.GIVEN);
            } else if (!exercise.get("imported").texts("given").contains(typeOf(file))) {
                add("starter/" + pathOf("src/main/java", file, text), file, relocation.move(text));
            }
        });
    }

    private void addResources() throws IOException {
        String ofLab = ProjectJar.rootOf(lab);
        // The import has moved the resources that lay beside the classes to the top, so they may belong in either
        // place.
        boolean alsoBesideClasses =
                files.values().stream().map(TextFile::decode).anyMatch(MAY_READ_BESIDE_CLASS.asPredicate());
        String packageFolder =
                alsoBesideClasses ? ClassFiles.qualified(newPackage, "").replace('.', '/') : "";
        for (String module : List.of("exercise", "tests")) {
            SortedMap<String, Path> resources = filesIn(module + "/src/main/resources");
            resources.remove(ofLab + "lab.yaml");
            for (Map.Entry<String, Path> file : resources.entrySet()) {
                boolean hidden = file.getKey().startsWith(ofLab + "hidden/");
                String folder = hidden ? "hidden/src/test/resources" : "src/test/resources";
                String name = file.getKey().replaceFirst("^" + ofLab + "(resources/|hidden/)?", "");
                byte[] content = Files.readAllBytes(file.getValue());
                files.put("project/" + folder + "/" + name, content);
                files.putIfAbsent("project/" + folder + "/" + packageFolder + name, content);
                for (String place : List.of(name, packageFolder + name)) {
                    card.addResource(folder, place, hidden ? FileRole.PRIVATE : FileRole.TESTS);
                }
            }
        }
    }

    private void addInstructions() throws IOException {
        for (Map.Entry<String, Path> file : filesIn("exercise/" + lab).entrySet()) {
            files.put("project/" + file.getKey(), Files.readAllBytes(file.getValue()));
            card.addData(file.getKey(), FileRole.GIVEN);
        }
        Path readme = root.resolve("exercise/" + lab + "/README.md");
        if (Files.exists(readme)) {
            add(
                    "project/README.md",
                    readme,
                    GENERATED_SECTIONS.matcher(ProjectSources.text(readme)).replaceAll(""));
        }
    }

    /** Also adds what belongs with the mutants, such as variants and exclusions, and the teacher's notes on the lab. */
    private void addMutants() throws IOException {
        for (Map.Entry<String, Path> file : filesIn("").entrySet()) {
            String path = file.getKey()
                    .replace("src/main/resources/gossipkit/mutants/" + lab + "/", "")
                    .replaceFirst("^solution/(?=[^/]*$)", "mutants/");
            if (path.matches("mutants/[^/]*\\.diff")) {
                add(path, file.getValue(), movedLines.inDiff(TextFile.read(file.getValue())));
            } else if (path.equals("mutants/equivalent-mutations.txt")) {
                add(path, file.getValue(), movedLines.inExclusions(TextFile.read(file.getValue())));
            } else if (path.matches("mutants/.*|[^/]*")) {
                files.put(path, Files.readAllBytes(file.getValue()));
            }
        }
    }

    /** The course may have more mutants of the lab. Refitting a diff twice changes nothing. */
    private void refitMutantsOfCourse() throws IOException {
        for (Path file : CourseFolder.files(course.mutants().resolve(lab))) {
            String diff = TextFile.read(file);
            if (!movedLines.inDiff(diff).equals(diff)) {
                AtomicFiles.replace(file, movedLines.inDiff(diff));
            }
        }
    }

    private void addSource(String sourceRoot, Path file, String text, FileRole role) {
        String path = pathOf(sourceRoot, file, text);
        add("project/" + path, file, relocation.move(text));
        card.addFile(path, role);
    }

    private String pathOf(String sourceRoot, Path file, String text) {
        SourceOutline moved = SourceOutline.of(relocation.move(text));
        return sourceRoot + "/" + moved.qualified("").replace('.', '/')
                + moved.fileName(file.getFileName().toString());
    }

    private void add(String path, Path origin, String text) {
        Path other = origins.put(path, origin);
        if (other != null) {
            throw new UsageError(origin + " has the same name as " + other + ": rename one");
        }
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The teacher has only the old files. Sources keep their line numbers. */
    private String withOldPaths(String message, Path folder) {
        String text = message;
        for (Map.Entry<String, Path> file : origins.entrySet()) {
            text = text.replace(
                    folder.resolve(file.getKey()).toString(), file.getValue().toString());
        }
        return text.replace(
                folder.resolve("lab.yaml").toString(), course.card(lab).toString());
    }

    private static String typeOf(Path source) {
        return FilenameUtils.getBaseName(source.toString());
    }

    private SortedMap<Path, String> sourcesIn(String folder) {
        SortedMap<Path, String> texts = new TreeMap<>(PathOrder.PORTABLE);
        CourseFolder.files(root.resolve(folder)).stream()
                .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                .forEach(file -> texts.put(file, ProjectSources.text(file)));
        return texts;
    }

    private SortedMap<String, Path> filesIn(String folder) {
        SortedMap<String, Path> found = new TreeMap<>();
        Path top = root.resolve(folder);
        CourseFolder.files(top).forEach(file -> found.put(PathOrder.nameIn(top, file), file));
        return found;
    }
}
