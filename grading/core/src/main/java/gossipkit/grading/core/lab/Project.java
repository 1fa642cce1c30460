package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import gossipkit.grading.remote.files.CheckFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Reads the instructor's project of an imported lab from its jar, without the reference. If {@code hidden} is true, a
 * method returns the hidden files together with the visible ones. The index is a folder of metadata in the jar.
 */
public final class Project {

    public static final String OUTLINE = "outline.json";

    /** The index file in a learner's grader that lists the tasks whose checks are all hidden. */
    public static final String HIDDEN_TASKS = "hidden-tasks.txt";

    /** The index file that lists the libraries that the tests use. */
    public static final String TEST_LIBRARIES = "test-libraries.txt";

    /** The index file that lists further libraries that learners' own tests may use. */
    public static final String OFFERED_LIBRARIES = "offered-libraries.txt";

    static final Project EMPTY = empty();

    private final String lab;
    private final ProjectJar jar;
    private final Map<String, Path> unpacked = new HashMap<>();
    private ProjectOutline outline;
    private ClassLoader libraryLoader;
    private TestListingLoader testLoader;

    Project(String lab, ProjectJar jar) {
        this.lab = lab;
        this.jar = jar;
    }

    private static Project empty() {
        Project empty = new Project("", ProjectJar.of(Map.of(Folder.INDEX.path(false) + TEST_LIBRARIES, new byte[0])));
        empty.outline = new ProjectOutline("", false, List.of(), List.of(), List.of(), false, false);
        return empty;
    }

    public synchronized ProjectOutline outline() {
        if (outline == null) {
            try {
                outline = Json.MAPPER.readValue(read(Folder.INDEX, false).get(OUTLINE), ProjectOutline.class);
            } catch (JacksonException e) {
                throw new GraderFault("the outline of the lab " + lab + " cannot be read: " + e.getMessage(), e);
            }
        }
        return outline;
    }

    /** The lines of a list that the build has put into the index; empty until it has. */
    public Optional<List<String>> index(String name, boolean hidden) {
        return Optional.ofNullable(texts(Folder.INDEX, hidden).get(name))
                .map(text -> text.lines().toList());
    }

    /** The sources that are compiled with each submission, by their paths in their packages. */
    public SortedMap<String, String> given() {
        return texts(Folder.GIVEN, false);
    }

    public SortedMap<String, String> tests(boolean hidden) {
        return texts(Folder.TESTS, hidden);
    }

    public boolean hasHiddenTests() {
        return !jar.read(Folder.TESTS.path(true)).isEmpty();
    }

    /** The files on the class path. */
    public SortedMap<String, byte[]> resources(boolean hidden) {
        return read(Folder.RESOURCES, hidden);
    }

    /** The files in the working directory. */
    public SortedMap<String, byte[]> dataFiles(boolean hidden) {
        return read(Folder.DATA, hidden);
    }

    /** The class files, without code, of the types that learners write or get. */
    public SortedMap<String, byte[]> declarations() {
        return read(Folder.DECLARATIONS, false);
    }

    /** The jars that submissions may call. */
    public List<Path> libraries() {
        return jarsIn(Folder.LIBRARIES);
    }

    /** The jars that tests may call, apart from the kit's own libraries. */
    public List<Path> allLibraries() {
        return Stream.concat(libraries().stream(), jarsIn(Folder.TEST_LIBRARIES).stream())
                .toList();
    }

    /** The jars that learners' own tests may call, apart from the kit's own libraries. */
    public List<Path> librariesOfOwnTests() {
        return Stream.concat(allLibraries().stream(), jarsIn(Folder.OFFERED).stream())
                .toList();
    }

    /** Loads the kit's classes, and those of {@link #allLibraries}. */
    public synchronized ClassLoader libraryLoader() {
        if (libraryLoader == null) {
            libraryLoader = CodeSources.loader(allLibraries(), Project.class.getClassLoader());
        }
        return libraryLoader;
    }

    /** What a check finds in its {@link CheckFiles}, by the paths from their root. */
    public SortedMap<String, byte[]> checkFiles(boolean hidden) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        dataFiles(hidden).forEach((path, content) -> files.put(CheckFiles.PROJECT + "/" + path, content));
        resources(hidden).forEach((path, content) -> files.put(CheckFiles.RESOURCES + "/" + path, content));
        return files;
    }

    /** The folder with the resources, in a copy of {@link #checkFiles} that lasts as long as this process. */
    public Path resourceFolder(boolean hidden) {
        return unpack(Folder.DATA.path(hidden), () -> checkFiles(hidden)).resolve(CheckFiles.RESOURCES);
    }

    /** The test classes, for reflection. */
    public synchronized TestListingLoader listed() {
        if (testLoader == null) {
            testLoader = new TestListingLoader(lab, this);
        }
        return testLoader;
    }

    /** All its files and {@code lab.yaml}, by their paths on the class path. */
    public SortedMap<String, byte[]> entries() {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        jar.read("").forEach((path, content) -> entries.put(ProjectJar.rootOf(lab) + path, content));
        return entries;
    }

    SortedMap<String, byte[]> read(Folder folder, boolean hidden) {
        SortedMap<String, byte[]> files = jar.read(folder.path(false));
        if (hidden) {
            files.putAll(jar.read(folder.path(true)));
        }
        return files;
    }

    private SortedMap<String, String> texts(Folder folder, boolean hidden) {
        SortedMap<String, String> texts = new TreeMap<>();
        read(folder, hidden).forEach((path, content) -> texts.put(path, new String(content, StandardCharsets.UTF_8)));
        return texts;
    }

    /** Where a handout stores one of the {@link #entries} outside the jar, since Maven needs a library as a file. */
    public static String pathInHandout(String entry) {
        return entry.replaceFirst(ProjectJar.rootOf("([^/]+)") + "project/", "labs/$1/");
    }

    private List<Path> jarsIn(Folder folder) {
        if (this == EMPTY) {
            return List.of();
        }

        // A handout keeps the kit's jar in a Maven repository, three folders deep: group, artifact, version.
        Path handedOut = CodeSources.of(Project.class)
                .resolveSibling("../../../" + pathInHandout(ProjectJar.rootOf(lab) + folder.path(false)))
                .normalize();
        return CourseFolder.entries(
                Files.isDirectory(handedOut) ? handedOut : unpack(folder.path(false), () -> read(folder, false)));
    }

    private synchronized Path unpack(String name, Supplier<SortedMap<String, byte[]>> files) {
        return unpacked.computeIfAbsent(name, first -> {
            Path target = TemporaryFolder.untilExit("project");
            try {
                CodeSources.write(files.get(), target);
            } catch (IOException e) {
                throw new GraderFault("there is no room for temporary files: " + e.getMessage(), e);
            }
            return target;
        });
    }
}
