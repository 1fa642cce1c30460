package gossipkit.grading.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds what differs between a module's sources or resources and its built jar, for {@link LabBuild}. */
final class ModuleSources {

    /** The learner's classes are no part of the kit. */
    static final String STARTERS = "gossipkit/exercise";

    /** What editors and file managers leave behind. */
    private static final Pattern LEFTOVER = Pattern.compile("(.*/)?([.#][^/]*|[^/]*~)");

    private final String module;
    private final Path root;
    private final boolean isJava;
    private final SortedMap<String, Path> sources = new TreeMap<>();
    private final Map<String, FileTime> modificationTimes = new HashMap<>();
    private final List<String> jarEntries;

    ModuleSources(String module, Path root, Path jar) throws IOException {
        this.module = module;
        this.root = root;
        this.isJava = root.endsWith("java");
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                add(root.relativize(path).toString().replace('\\', '/'), path);
            }
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            jarEntries = zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> !name.endsWith("/") && name.endsWith(".class") == isJava && isPartOfKit(name))
                    .toList();
        }
    }

    private void add(String name, Path path) throws IOException {
        if (isPartOfKit(name)) {
            modificationTimes.put(name, Files.getLastModifiedTime(path));
            if (Files.isRegularFile(path)) {
                sources.put(name, path);
            }
        }
    }

    private static boolean isPartOfKit(String name) {
        return !(name + "/").startsWith(STARTERS + "/")
                && !LEFTOVER.matcher(name).matches();
    }

    static String folderOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** A Java source and its class files have the same stem. */
    static String stemOf(String name) {
        return name.replaceFirst("[.$][^/]*$", "");
    }

    String module() {
        return module;
    }

    Path root() {
        return root;
    }

    Stream<String> names() {
        return Stream.concat(sources.keySet().stream(), jarEntries.stream());
    }

    /** The folders with a file that was saved, renamed or removed after the build, or that differ from the jar. */
    Set<String> changedFolders(FileTime built, Predicate<String> isOfALab) {
        Set<String> differingFromJar = foldersUnlikeTheJar();
        // Adding or removing a lab also changes the modification time of the parent folder that all labs share.
        Set<String> parentsOfChangedLabs = differingFromJar.stream()
                .filter(isOfALab)
                .map(ModuleSources::folderOf)
                .filter(isOfALab.negate())
                .collect(Collectors.toSet());
        Set<String> changed = new TreeSet<>(differingFromJar);
        modificationTimes.forEach((name, time) -> {
            if (time.compareTo(built) > 0 && !parentsOfChangedLabs.contains(name)) {
                changed.add(sources.containsKey(name) ? folderOf(name) : name);
            }
        });
        return changed;
    }

    /** Modification times miss these folders, since the files of a moved folder keep their times. */
    private Set<String> foldersUnlikeTheJar() {
        Set<String> inSources = stems(sources.keySet());
        Set<String> inJar = stems(jarEntries);
        return Stream.concat(inSources.stream(), inJar.stream())
                .filter(stem -> !inSources.contains(stem) || !inJar.contains(stem))
                .map(ModuleSources::folderOf)
                .collect(Collectors.toSet());
    }

    private Set<String> stems(Collection<String> names) {
        return names.stream()
                .filter(name -> name.startsWith("gossipkit/") && !isPackageInfo(name))
                .filter(name -> !isJava || name.endsWith(".java") || name.endsWith(".class"))
                .map(name -> isJava ? stemOf(name) : name)
                .collect(Collectors.toSet());
    }

    private static boolean isPackageInfo(String name) {
        return name.contains("/package-info.");
    }

    SortedMap<String, Path> sourcesIn(Set<String> folders) {
        SortedMap<String, Path> chosen = new TreeMap<>(sources);
        chosen.keySet().removeIf(name -> !folders.contains(folderOf(name)));
        return chosen;
    }

    /** The jar's entries in those folders, except current package-info classes, which only Maven writes. */
    List<String> outdatedIn(Set<String> folders) {
        return jarEntries.stream()
                .filter(name -> folders.contains(folderOf(name)))
                .filter(name -> !isPackageInfo(name) || !sources.containsKey(name.replace(".class", ".java")))
                .toList();
    }
}
