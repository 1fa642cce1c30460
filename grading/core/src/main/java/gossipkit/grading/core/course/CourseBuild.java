package gossipkit.grading.core.course;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.course.CourseSources.Source;
import gossipkit.net.Bytes;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Builds a course into cached jars: one each for its API types, checks and settings, and one for each imported lab. A
 * jar is named by a hash of its inputs, so an edit never changes a jar that another command is using.
 */
public final class CourseBuild {

    private static final int HASH_DIGITS = 24;

    private final CourseFolder course;
    private final Path cache;
    /** The paths and hashes that {@link ActiveCourse} reads back from the settings jar. */
    private final Properties index = new Properties();

    private CourseBuild(CourseFolder course, Path cache) {
        this.course = course;
        this.cache = cache;
    }

    /**
     * What a course is built against.
     *
     * @param classPath has no course
     * @param hash covers the kit's classes
     * @param referenceOf gives the folder with the kit's reference of a lab
     */
    public record Kit(List<Path> classPath, List<String> labs, String hash, Function<String, Path> referenceOf) {}

    /**
     * The jars to add to the class path.
     *
     * @param cache where to keep them. If it cannot be written, they last as long as this process
     * @throws UsageError if a file of the course is out of place or does not compile
     */
    public static List<Path> jars(
            CourseFolder course, Kit kit, Path cache, Function<String, JavaRelease> releaseOfLab) {
        new CourseLayout(course, kit.labs()).check();
        SortedMap<String, BundledLab> bundled = new TreeMap<>();
        course.ownLabs().stream()
                .filter(course::isImported)
                .forEach(lab -> bundled.put(lab, BundledLab.read(course, lab)));
        try {
            return new CourseBuild(course, UserCache.writable(cache)).jars(kit, releaseOfLab, bundled);
        } catch (IOException e) {
            throw new GraderFault("the course cannot be compiled into " + cache + ": " + FileErrors.reason(e), e);
        }
    }

    /** A jar that holds only the course's path, for a command that must run even if the labs do not build. */
    public static List<Path> placeOnly(CourseFolder course, Path cache) {
        new CourseLayout(course, List.of()).requireCourse();
        try {
            CourseBuild build = new CourseBuild(course, UserCache.writable(cache));
            return List.of(build.settingsJar(build.indexText(), ""));
        } catch (IOException e) {
            throw new GraderFault("the course cannot be copied into " + cache + ": " + FileErrors.reason(e), e);
        }
    }

    public static boolean isJarOfACourse(Path entry) {
        return String.valueOf(entry.getFileName())
                .matches("[0-9a-f]{" + HASH_DIGITS + "}-(exercise|tests|course|project)\\.jar");
    }

    private List<Path> jars(Kit kit, Function<String, JavaRelease> releaseOfLab, Map<String, BundledLab> bundled)
            throws IOException {
        CourseSources sources = new CourseSources(course, bundled.keySet());
        Sha256 key = new Sha256()
                .addPart(kit.hash())
                .addPart(Runtime.version().toString())
                .addPart(sources.hash());
        sources.all()
                .forEach(source -> key.addPart(releaseOfLab.apply(source.lab()).name()));
        String stem = key.hex().substring(0, HASH_DIGITS);
        Path vocabularies = cache.resolve(stem + "-exercise.jar");
        if (!Files.exists(vocabularies)) {
            write(
                    vocabularies,
                    CourseCompiler.compile(sources.vocabularies(), List.of(CodeSources.of(Bytes.class)), releaseOfLab));
        }
        Path checks = cache.resolve(stem + "-tests.jar");
        if (!Files.exists(checks)) {
            List<Path> classPath = new ArrayList<>(kit.classPath());
            classPath.add(vocabularies);
            SortedMap<String, byte[]> classes = CourseCompiler.compile(sources.checks(), classPath, releaseOfLab);
            for (String lab : CourseFolder.labsIn(course.visibleChecks())) {
                requireNewNames(lab, classes.keySet(), kit);
                requireSelfContained(lab, sources, kit, releaseOfLab);
            }
            write(checks, classes);
        }
        List<Path> jars = new ArrayList<>(List.of(vocabularies, checks));
        for (Map.Entry<String, BundledLab> lab : bundled.entrySet()) {
            jars.add(importedLabJar(lab.getKey(), lab.getValue(), kit, releaseOfLab.apply(lab.getKey())));
        }
        for (String lab : CourseFolder.labsIn(course.references())) {
            addReference(lab, kit);
        }
        jars.add(settingsJar(completeIndex(sources, vocabularies, checks), TextFile.read(course.settings())));
        return jars;
    }

    /** If a name clashed, a batch would run the kit's class, but a handout would get the course's. */
    private void requireNewNames(String lab, Set<String> compiled, Kit kit) throws IOException {
        Set<String> paths = new TreeSet<>(compiled);
        paths.removeIf(path -> !path.matches("gossipkit/tests/" + lab + "/[^/$]+"));
        course.visibleSources(lab).keySet().forEach(source -> paths.add(source.replace(".java", ".class")));
        try (URLClassLoader kitLoader = CodeSources.loader(kit.classPath(), ClassLoader.getPlatformClassLoader())) {
            for (String path : paths) {
                if (kitLoader.findResource(path) != null) {
                    throw new UsageError(course.visibleChecks().resolve(lab) + ": the kit's lab already has a class "
                            + FilenameUtils.getBaseName(path) + ". Rename your class and its file");
                }
            }
        }
    }

    /** A handout has no hidden checks, and maybe no other lab. Only javac sees every use, so this recompiles. */
    private static void requireSelfContained(
            String lab, CourseSources sources, Kit kit, Function<String, JavaRelease> releaseOfLab) throws IOException {
        List<Source> visible = sources.checks().stream()
                .filter(source -> source.lab().equals(lab) && !source.isHidden())
                .toList();
        if (visible.size() == sources.all().size()) {
            return;
        }
        try {
            CourseCompiler.compile(visible, kit.classPath(), releaseOfLab);
        } catch (UsageError e) {
            throw new UsageError(
                    e.getMessage() + ". A visible check can use only the kit and the files in visible-checks/" + lab
                            + ": move what it needs there, if learners may read it",
                    e);
        }
    }

    private Path importedLabJar(String id, BundledLab lab, Kit kit, JavaRelease release) throws IOException {
        String hash = lab.hash(true);
        String stem = new Sha256()
                .addPart(kit.hash())
                .addPart(Runtime.version() + " " + release)
                .addPart(lab.card())
                .addPart(hash)
                .hex()
                .substring(0, HASH_DIGITS);
        Path jar = cache.resolve(stem + "-project.jar");
        if (!Files.exists(jar)) {
            write(jar, lab.build(release));
        }
        index.setProperty(ActiveCourse.hashKey(id, true), hash);
        index.setProperty(ActiveCourse.hashKey(id, false), lab.hash(false));
        index.setProperty(
                ActiveCourse.REFERENCE + id, cachedFolderOf(lab.reference()).toString());
        return jar;
    }

    /** Lays the course's files over the kit's reference. */
    private void addReference(String lab, Kit kit) throws IOException {
        List<Path> replacing = course.referenceSources(lab);
        if (replacing.isEmpty()) {
            return;
        }
        SortedMap<String, String> files = new TreeMap<>();
        Stream.concat(CourseFolder.files(kit.referenceOf().apply(lab)).stream(), replacing.stream())
                .forEach(file -> files.put(
                        file.getFileName().toString(), TextFile.read(file).replace("\r\n", "\n")));
        index.setProperty(ActiveCourse.REFERENCE + lab, cachedFolderOf(files).toString());
    }

    /** Mutants and PIT need a reference in a folder of its own, apart from a project's other files. */
    private Path cachedFolderOf(SortedMap<String, String> reference) throws IOException {
        Path folder = cache.resolve(SourceNormalizer.hash(reference).substring(0, HASH_DIGITS) + "-reference");
        if (!Files.exists(folder)) {
            Map<String, byte[]> files = new TreeMap<>();
            reference.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
            try (TemporaryFolder unfinished = new TemporaryFolder(Files.createTempDirectory(cache, "unfinished"))) {
                Path privateFolder = Files.createTempDirectory(unfinished.path(), "reference");
                CodeSources.write(files, privateFolder);
                Files.move(privateFolder, folder, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                // Another command may have been quicker.
                if (!Files.exists(folder)) {
                    throw e;
                }
            }
        }
        return folder;
    }

    private String completeIndex(CourseSources sources, Path vocabularies, Path checks) throws IOException {
        index.setProperty(ActiveCourse.VOCABULARIES, vocabularies.toString());
        index.setProperty(ActiveCourse.CHECKS, checks.toString());
        course.ownLabs().forEach(lab -> index.setProperty(ActiveCourse.OWN + lab, "true"));
        sources.sharedHash().ifPresent(hash -> index.setProperty(ActiveCourse.SHARED, hash));
        for (Source source : sources.all()) {
            String lab = source.lab();
            for (boolean withHidden : source.isHidden() ? List.of(true) : List.of(true, false)) {
                index.computeIfAbsent(ActiveCourse.hashKey(lab, withHidden), key -> sources.hash(lab, withHidden));
            }
        }
        return indexText();
    }

    private String indexText() throws IOException {
        index.setProperty(ActiveCourse.FOLDER, course.root().toString());
        StringWriter text = new StringWriter();
        index.store(text, null);
        // Skip the first line, which is a timestamp.
        return String.join("\n", text.toString().lines().skip(1).sorted().toList());
    }

    private Path settingsJar(String index, String settings) throws IOException {
        String stem = new Sha256().addPart(index).addPart(settings).hex().substring(0, HASH_DIGITS);
        Path jar = cache.resolve(stem + "-course.jar");
        if (!Files.exists(jar)) {
            write(
                    jar,
                    new TreeMap<>(Map.of(
                            ActiveCourse.INDEX, index.getBytes(StandardCharsets.UTF_8),
                            ActiveCourse.SETTINGS, settings.getBytes(StandardCharsets.UTF_8))));
        }
        return jar;
    }

    /** Writes the jar whole or not at all. Only its owner can read a temporary file, which suits hidden checks. */
    private void write(Path jar, SortedMap<String, byte[]> entries) throws IOException {
        Path unfinished = Files.createTempFile(cache, "course", ".unfinished");
        try {
            Files.write(unfinished, JarBytes.of(entries));
            Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // Another command may have written the same jar first, and Windows refuses to replace it.
            if (!Files.exists(jar)) {
                throw e;
            }
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
