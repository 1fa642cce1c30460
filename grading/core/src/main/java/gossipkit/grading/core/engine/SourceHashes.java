package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hashes the {@link SourceNormalizer source code} that decides each lab's grades. Class files would not do, because
 * compilers differ. The build stores the hashes in this module's jar, for kits that come without the sources.
 */
public final class SourceHashes {

    /** Where the jar of this module has a hash of each Java file of the checks and the API types. */
    public static final String OF_FILES = "META-INF/gossipkit/files.txt";

    /** Follows a lab's name in the key of its hash without the hidden checks. */
    static final String SHOWN = ".shown";

    /** Follows a lab's name in the key of its hash without the grader. */
    static final String CHECKS = ".checks";

    private static final List<String> MODULES = List.of("exercise", "tests", "grading/remote", "grading/core");
    private static final Pattern LAB_YAML = Pattern.compile("gossipkit/tests/([a-z]+)/lab\\.yaml");
    /** The package of a lab's API types or checks, as a path or as Java writes it. */
    private static final Pattern LAB_PACKAGE = Pattern.compile("gossipkit[./](?:tests[./])?([a-z]+)(?=[./])");

    private static final Pattern HIDDEN = Pattern.compile("gossipkit/tests/[a-z]+/hidden/.*");
    /** The version is hashed because jqwik chooses the inputs of the checks. */
    private static final Pattern JQWIK_VERSION = Pattern.compile("<jqwik\\.version>[^<]*");
    /** JUnit counts as a part of the grader: it decides what the rows and the order of a teacher's tests are. */
    private static final Pattern JUNIT_VERSION = Pattern.compile("<junit\\.version>[^<]*");

    /** The key for the files that lie in no package of a lab. */
    private static final String SHARED = "";

    private final SortedSet<String> labs = new TreeSet<>();
    /** The hash of each file by its path, grouped by the package of a lab that it lies in, or {@link #SHARED}. */
    private final SortedMap<String, SortedMap<String, String>> packages = new TreeMap<>();
    /** The packages of labs that the files of each group name. */
    private final Map<String, Set<String>> references = new TreeMap<>();

    private SourceHashes(SortedMap<String, byte[]> files) {
        files.keySet().stream()
                .map(LAB_YAML::matcher)
                .filter(Matcher::matches)
                .forEach(card -> labs.add(card.group(1)));
        SourceNormalizer.of(files).forEach((path, code) -> {
            String owner = labPackagesIn(path).stream().findFirst().orElse(SHARED);
            packages.computeIfAbsent(owner, any -> new TreeMap<>())
                    .put(path, new Sha256().add(code).hex());
            references.computeIfAbsent(owner, any -> new TreeSet<>()).addAll(labPackagesIn(code));
        });
    }

    /** Maven runs this. The arguments are the root of the checkout and the folder of this module's classes. */
    public static void main(String[] arguments) {
        Path root = Path.of(arguments[0]);
        Path classes = Path.of(arguments[1]);
        writeFingerprints(root, classes);
        OutputFolder.writeFile(classes.resolve(OF_FILES), Fingerprint.format(ofFiles(root, path -> true)));
    }

    public static void writeFingerprints(Path root, Path classes) {
        OutputFolder.writeFile(classes.resolve(Fingerprint.RESOURCE), Fingerprint.format(of(root)));
    }

    /** The wanted Java files of {@code exercise} and {@code tests} whose code differs from what Maven has built. */
    public static SortedSet<String> editedIn(Path root, Predicate<String> wanted) {
        Properties built = Resource.properties(Resource.text(SourceHashes.class, "/" + OF_FILES));
        SortedMap<String, String> now = ofFiles(root, wanted);
        SortedSet<String> paths = new TreeSet<>(now.keySet());
        paths.addAll(built.stringPropertyNames());
        paths.removeIf(path -> !wanted.test(path) || Objects.equals(now.get(path), built.getProperty(path)));
        return paths;
    }

    private static SortedMap<String, String> ofFiles(Path root, Predicate<String> wanted) {
        SortedMap<String, String> hashes = new TreeMap<>();
        for (String folder : List.of("exercise/src/main/java", "tests/src/main/java")) {
            for (Path file : CourseFolder.files(root.resolve(folder))) {
                String path = PathOrder.nameIn(root, file);
                if (path.endsWith(".java") && !path.contains("/gossipkit/exercise/") && wanted.test(path)) {
                    String code = SourceNormalizer.ofJava(TextFile.read(file).replace("\r\n", "\n"));
                    hashes.put(path, new Sha256().add(code).hex());
                }
            }
        }
        return hashes;
    }

    /** Three hashes for each lab of a checkout: of all its code, and for {@link #CHECKS} and {@link #SHOWN}. */
    static SortedMap<String, String> of(Path root) {
        SourceHashes sources = new SourceHashes(read(root));
        SortedMap<String, String> hashes = new TreeMap<>();
        for (String lab : sources.labs) {
            SortedMap<String, String> used = sources.usedBy(lab);
            String hidden = "gossipkit/tests/" + lab + "/hidden/";
            used.keySet().removeIf(path -> HIDDEN.matcher(path).matches() && !path.startsWith(hidden));
            hashes.put(lab, SourceNormalizer.hash(used));
            hashes.put(lab + CHECKS, SourceNormalizer.hash(withoutGrader(used)));
            used.keySet().removeIf(path -> path.startsWith(hidden));
            hashes.put(lab + SHOWN, SourceNormalizer.hash(used));
        }
        return hashes;
    }

    private static SortedMap<String, String> withoutGrader(SortedMap<String, String> files) {
        SortedMap<String, String> rest = new TreeMap<>(files);
        rest.keySet().removeIf(path -> path.startsWith("gossipkit/grading/") || path.startsWith("grading/"));
        return rest;
    }

    /** The shared files, the lab's own packages, and the packages of other labs that these refer to. */
    private SortedMap<String, String> usedBy(String lab) {
        SortedMap<String, String> used = new TreeMap<>();
        List<String> start = List.of(SHARED, "gossipkit." + lab, "gossipkit.tests." + lab);
        GraphSearch.from(start, name -> references.getOrDefault(name, Set.of()))
                .forEach(name -> used.putAll(packages.getOrDefault(name, new TreeMap<>())));
        return used;
    }

    private List<String> labPackagesIn(String text) {
        return LAB_PACKAGE
                .matcher(text)
                .results()
                .filter(found -> labs.contains(found.group(1)))
                .map(found -> found.group().replace('/', '.'))
                .toList();
    }

    private static SortedMap<String, byte[]> read(Path root) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try {
            for (String module : MODULES) {
                for (String kind : List.of("java", "resources")) {
                    addAll(root.resolve(module + "/src/main/" + kind), module, files);
                }
            }
            Path pom = root.resolve("pom.xml");
            if (Files.exists(pom)) {
                String text = TextFile.read(pom);
                Map.of("jqwik", JQWIK_VERSION, "grading/junit", JUNIT_VERSION)
                        .forEach((key, pattern) -> pattern.matcher(text)
                                .results()
                                .forEach(version ->
                                        files.put(key, version.group().getBytes(StandardCharsets.UTF_8))));
            }
        } catch (IOException e) {
            throw new GraderFault("the kit's sources in " + root + " cannot be read: " + e.getMessage(), e);
        }
        return files;
    }

    private static void addAll(Path folder, String module, SortedMap<String, byte[]> files) throws IOException {
        if (Files.isDirectory(folder)) {
            for (Map.Entry<String, Path> file : CodeSources.filesIn(folder).entrySet()) {
                // Several modules may have a service file of one name.
                String path = file.getKey().startsWith("gossipkit/") ? file.getKey() : module + "/" + file.getKey();
                files.put(path, Files.readAllBytes(file.getValue()));
            }
        }
    }
}
