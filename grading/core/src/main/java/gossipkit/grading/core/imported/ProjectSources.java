package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.BundledLab;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.SourceOutline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the sources, data files and libraries of an imported lab, as input for {@link ProjectBuild}. */
public final class ProjectSources implements BundledLab {

    private final Path cardFile;
    private final String card;
    private final SortedMap<String, String> reference = new TreeMap<>();
    private final SortedMap<String, byte[]> entries = new TreeMap<>(); // the files of the built lab, by path
    private final Map<String, Path> fileBySourceName = new HashMap<>();
    private final Map<String, Path> fileByType = new HashMap<>();
    private final Set<String> markedNames = new TreeSet<>();
    private final ProjectOutline outline;

    public static final class Provider implements Reader {
        @Override
        public BundledLab read(CourseFolder course, String lab) {
            return of(course, lab, course.labs().resolve(lab));
        }
    }

    ProjectSources(Path cardFile, ProjectOutline outline) {
        this.cardFile = cardFile;
        this.card = text(cardFile);
        this.outline = outline;
        String json = Json.MAPPER.valueToTree(outline).toString();
        entries.put(Folder.INDEX.path(false) + Project.OUTLINE, json.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the lab in {@code folder}, which may be a draft outside the course, with the course's hidden checks. */
    public static ProjectSources of(CourseFolder course, String lab, Path folder) {
        return new ProjectFolder(folder)
                .sources()
                .withHiddenChecks(lab, CourseFolder.entries(course.checks().resolve(lab)));
    }

    /** Reads a source file in any usual encoding, and converts its line ends to LF. */
    public static String text(Path file) {
        return TextFile.read(file).replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Adds a file of the reference, under the name that mutants use. */
    void addReference(String name, Path file) {
        reference.put(name, text(file));
        fileBySourceName.put(name, file);
        registerTypes(file, reference.get(name));
    }

    /** Adds a given file or a test. {@code file} is the origin of the text, which error messages name. */
    void addSource(Folder folder, boolean hidden, Path file, String text) {
        SourceOutline source = SourceOutline.of(text);
        String name = source.qualified("").replace('.', '/')
                + source.publicType()
                        .map(type -> type + ".java")
                        .orElse(file.getFileName().toString());
        while (!fileBySourceName.getOrDefault(name, file).equals(file)) { // another file has this name
            name = "other/" + name;
        }
        fileBySourceName.put(name, file);
        registerTypes(file, text);
        entries.put(folder.path(hidden) + name, text.getBytes(StandardCharsets.UTF_8));
    }

    private void registerTypes(Path file, String text) {
        for (String type : SourceOutline.of(file.getFileName().toString(), text).qualifiedTypes()) {
            Path other = fileByType.computeIfAbsent(type, first -> file);
            if (!other.equals(file)) {
                throw new UsageError(file + " declares " + type + ", and so does " + other
                        + ": rename one, or list it as unused in " + cardFile);
            }
        }
    }

    void addFile(Folder folder, boolean hidden, String name, Path file) {
        try {
            entries.put(
                    folder.path(hidden) + name,
                    folder == Folder.TEST_LIBRARIES ? TmcLibrary.adapted(file) : Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UsageError(file + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /**
     * Adds the course's hidden checks for the lab; call this last. Checks in the kit's package for hidden checks move
     * to the package of the main class, so they see the project's types without an import. A check that has the name of
     * an existing class is renamed.
     */
    public ProjectSources withHiddenChecks(String lab, List<Path> files) {
        Map<Path, String> texts = new LinkedHashMap<>();
        files.stream().filter(file -> file.toString().endsWith(".java")).forEach(file -> texts.put(file, text(file)));
        List<String> checkTypes = texts.values().stream()
                .flatMap(text -> SourceOutline.of(text).types().stream())
                .toList();
        for (String type : checkTypes) {
            if (fileByType.containsKey(ClassFiles.qualified(outline.mainPackage(), type))) {
                texts.replaceAll((file, text) -> JavaLexer.rename(text, type, CourseFolder.NAMESAKE + type));
            }
        }
        PackageRelocation relocation = PackageRelocation.ofChecks(lab, outline);
        texts.forEach((file, text) -> addSource(Folder.TESTS, true, file, relocation.move(text)));
        return this;
    }

    @Override
    public String card() {
        return card;
    }

    @Override
    public SortedMap<String, String> reference() {
        return Collections.unmodifiableSortedMap(reference);
    }

    @Override
    public String hash(boolean withHiddenChecks) {
        Sha256 hash = new Sha256();
        reference.forEach((name, text) -> hash.addPart(name).addPart(SourceNormalizer.ofJava(text)));
        entries.forEach((path, content) -> {
            if (withHiddenChecks || !path.startsWith("hidden/")) {
                hash.addPart(path).addPart(content);
            }
        });
        markedNames.forEach(hash::addPart);
        return hash.hex();
    }

    @Override
    public SortedMap<String, byte[]> build(JavaRelease release) {
        Lab lab = ProjectBuild.lab(this, release);
        lab.weights().requireFit(lab);
        return lab.project().entries();
    }

    /** The method names that occur only in marked solution code. The handout's grader must not reveal them. */
    Set<String> markedNames() {
        return markedNames;
    }

    Path cardFile() {
        return cardFile;
    }

    SortedMap<String, byte[]> entries() {
        return entries;
    }

    /** Maps the name of a source in javac's messages to the teacher's file. */
    public Path origin(String name) {
        return fileBySourceName.getOrDefault(name, Path.of(name));
    }
}
