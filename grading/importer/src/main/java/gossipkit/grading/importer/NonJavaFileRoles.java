package gossipkit.grading.importer;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import gossipkit.grading.importer.building.BuildFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Assigns a {@link FileRole} to the non-Java files of an imported project: data, instructions and build files. It goes
 * mainly by the string literals in the code. When in doubt, a file is kept from learners.
 */
final class NonJavaFileRoles {
    private static final Pattern RESOURCE = Pattern.compile("((?:.*?/)?resources)/.*");

    private static final Pattern LICENCE = Pattern.compile("(?i)(licen[sc]e|copying|notice)[^/]*");

    private static final String JUNIT_SETTINGS = "junit-platform.properties";

    /** Libraries read these files, although no code names them. */
    private static final Pattern LIBRARY_SETTINGS =
            Pattern.compile("(.*/)?(junit-platform\\.properties|(META-INF|mockito-extensions)/.*)");

    private static final Pattern NOTES = Pattern.compile("(?i).*(marking|rubric|answer.?key)[^/]*");

    private static final Pattern READS_FILES = Pattern.compile("\\w*(File|Resource|Bundle)\\w*|Paths?|In|URL");
    private static final Pattern ILLUSTRATION = Pattern.compile("(?i).*\\.(png|svg|jpe?g|gif|css|pdf|md|html?)");
    private static final Pattern READS_RESOURCES = Pattern.compile("get(System)?Resource|resources\\s*=");

    private final SourceRoles java;
    private final StarterFiles starter;
    private final boolean readsFiles;
    private final Set<String> strings;
    private final SortedMap<String, Path> files;
    private final SortedMap<String, FileRole> roles = new TreeMap<>();

    /** Code may build a file name at run time. So a string that names a folder gives a role to the files in it. */
    private final Map<String, FileRole> inNamedFolders = new HashMap<>();

    private final SortedSet<String> resources = new TreeSet<>();
    private final List<String> instructions;
    private final String workingDirectory;

    NonJavaFileRoles(SourceRoles java, ImportOptions options, EarlierLab earlier) {
        this.java = java;
        starter = java.exercise().folder().starterFiles();
        List<ExerciseSource> code = java.exercise().used();
        readsFiles = code.stream().anyMatch(NonJavaFileRoles::readsFiles)
                || !java.exercise().libraries().jars().isEmpty();
        strings = code.stream().flatMap(ExerciseSource::strings).collect(Collectors.toSet());
        files = new TreeMap<>(java.exercise().folder().files());
        files.keySet().removeIf(java.exercise().folder()::isCode);
        workingDirectory = findWorkingDirectory();
        for (FileRole role : List.of(FileRole.LEARNER, FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE)) {
            java.with(role).forEach(source -> addNamedIn(source, role));
        }
        inNamedFolders.forEach((path, role) -> roles.putIfAbsent(path, privateIfInDoubt(path, role)));
        addResourceFolders();
        roles.replaceAll((path, role) -> HiddenTestHints.saysHidden(path, java.written()) ? FileRole.PRIVATE : role);
        handOut(LICENCE.asMatchPredicate());
        instructions = InstructionPages.among(
                files.keySet().stream().filter(path -> !roles.containsKey(path)).toList());
        boolean hasNamedStarter = starter.isNamed() || earlier.hasNamedStarter();
        boolean asksForBuild = options.given().stream().anyMatch(BuildFile.NAME.asMatchPredicate());
        if (!hasNamedStarter || asksForBuild && !starter.hasBuildFile()) {
            BuildFileSearch build = new BuildFileSearch(java.exercise(), path -> mayBePublic(path, options, earlier));
            handOut(build.paths()::contains);
        }
        if (!hasNamedStarter) {
            handOut(instructions::contains).forEach(this::handOutIllustrations);
        }
        // From here on, each line may override the roles that were set before it.
        files.keySet().forEach(path -> earlier.roleOf(path).ifPresent(role -> roles.put(path, role)));
        files.keySet().forEach(this::compareWithStarter);
        assign(options.given(), FileRole.GIVEN);
        assign(options.visible(), FileRole.TESTS);
        assign(options.hidden(), FileRole.PRIVATE);
        assign(options.excluded(), FileRole.UNUSED);
    }

    private boolean mayBePublic(String path, ImportOptions options, EarlierLab earlier) {
        boolean isKeptBackByOption = Stream.concat(options.hidden().stream(), options.excluded().stream())
                .anyMatch(name -> ExerciseFolder.liesIn(path, name));
        if (isKeptBackByOption || options.published().anyMatch(name -> ExerciseFolder.liesIn(path, name))) {
            return !isKeptBackByOption;
        }
        return earlier.roleOf(path)
                .map(role -> role == FileRole.GIVEN || role == FileRole.TESTS)
                .orElseGet(() -> !looksSecret(path));
    }

    private boolean looksSecret(String path) {
        return ExerciseFolder.SOLUTION.matcher(path).find() || HiddenTestHints.saysHidden(path, java.written());
    }

    private void handOutIllustrations(String page) {
        String text = page.matches("(?i).*\\.(pdf|docx?|odt)")
                ? ""
                : SolutionMarkers.strip(page, TextFile.read(files.get(page)));
        handOut(path -> ILLUSTRATION.matcher(path).matches()
                && !path.matches("(?i).*\\bkey\\.(md|pdf|html?)")
                && text.contains(path.replace(page.replaceFirst("[^/]*$", ""), "")));
    }

    private void compareWithStarter(String path) {
        if (starter.hasDifferentCopy(path) && !LIBRARY_SETTINGS.matcher(path).matches()) {
            roles.computeIfPresent(path, (same, role) -> role == FileRole.UNUSED ? role : FileRole.PRIVATE);
        } else if (!starter.isNamed() && roles.get(path) == FileRole.PRIVATE && starter.replacesAnother(path)) {
            roles.put(path, FileRole.TESTS);
        } else if (starter.isNamed()
                && starter.hasSame(path)
                && starter.files().containsKey(path)
                && !path.endsWith(".jar")) {
            roles.putIfAbsent(path, FileRole.GIVEN);
        }
    }

    /** The role of a file that code may reach, although no string has its whole name. */
    private FileRole privateIfInDoubt(String path, FileRole likely) {
        if (path.endsWith(JUNIT_SETTINGS)) {
            return FileRole.GIVEN;
        } else if (LIBRARY_SETTINGS.matcher(path).matches() || starter.isNamed() && starter.hasSame(path)) {
            return likely == FileRole.PRIVATE ? FileRole.TESTS : likely;
        }
        List<String> stems = strings.stream().filter(text -> isStem(text, path)).toList();
        if (!stems.isEmpty()) {
            boolean isShown = stems.stream().anyMatch(java.hidden()::showsText)
                    || java.with(FileRole.LEARNER, FileRole.GIVEN).stream()
                            .flatMap(ExerciseSource::strings)
                            .anyMatch(stems::contains);
            return isShown ? likely : FileRole.PRIVATE;
        }
        return isProbablyUnread(path) || NOTES.matcher(path).matches() ? FileRole.PRIVATE : likely;
    }

    private boolean isProbablyUnread(String path) {
        return !inNamedFolders.containsKey(path)
                && (starter.isNamed() && java.exercise().folder().starterHasAllVisibleTests()
                        || !readsFiles
                                && (starter.isNamed() || InstructionPages.looksPrivate(FilenameUtils.getName(path))));
    }

    static boolean readsFiles(ExerciseSource source) {
        return source.words().stream().anyMatch(READS_FILES.asMatchPredicate());
    }

    /** Whether a string in the code is the path, or its end. */
    static boolean names(String text, String path) {
        return ("/" + path).endsWith("/" + text.replaceFirst("^\\.?/", ""));
    }

    /** Whether a string is the file's name without its extension. A number or a letter may be so by chance. */
    static boolean isStem(String text, String path) {
        return text.equals(FilenameUtils.getBaseName(path)) && text.matches(".*\\p{L}{3}.*");
    }

    /** Whether a string is a folder above the file, or such a folder and the start of its name. */
    static boolean leadsInto(String text, String path) {
        return ("/" + path).contains("/" + pathPrefixOf(text.replaceFirst("^\\.?/", "")));
    }

    private static String pathPrefixOf(String text) {
        return text.contains("/") ? text.replaceFirst("(?<=.)%.*", "") : text + "/";
    }

    private void assign(List<String> places, FileRole role) {
        places.stream().flatMap(this::filesAt).forEach(path -> roles.put(path, role));
    }

    private Stream<String> filesAt(String place) {
        return files.keySet().stream().filter(path -> ExerciseFolder.liesIn(path, place));
    }

    /** Guesses the working directory: the folder above the sources from which most string literals name a file. */
    private String findWorkingDirectory() {
        List<ExerciseSource> sources = java.exercise().used();
        return sources.stream()
                .flatMap(one -> Stream.iterate(
                        one.sourceRoot(), path -> !path.isEmpty(), path -> path.replaceFirst("[^/]*/$", "")))
                .distinct()
                .sorted()
                .reduce(
                        "",
                        BinaryOperator.maxBy(Comparator.comparingLong(folder -> strings.stream()
                                .filter(text -> files.containsKey(folder + text))
                                .count())));
    }

    /** A file goes to learners if any code that they get, or must write, names it. */
    private void addNamedIn(ExerciseSource source, FileRole role) {
        boolean readsResources = READS_RESOURCES.matcher(source.text()).find();
        for (String text : source.strings().toList()) {
            FileRole roleOfData = switch (role) {
                case LEARNER -> FileRole.GIVEN;
                case TESTS -> java.hidden().showsText(text) ? FileRole.TESTS : FileRole.PRIVATE;
                default -> role;
            };
            String ending = "/" + text.replaceFirst("^\\.?/", "");
            for (String path : files.keySet()) {
                if (names(text, path)) {
                    roles.merge(path, roleOfData, NonJavaFileRoles::morePublic);
                    if (readsResources && !RESOURCE.matcher(path).matches()) {
                        resources.add(classPathRoot(path, ending, source));
                    }
                } else if (readsFiles && leadsTo(ending.substring(1), path)) {
                    inNamedFolders.merge(path, roleOfData, NonJavaFileRoles::morePublic);
                }
            }
        }
    }

    private static FileRole morePublic(FileRole one, FileRole other) {
        return one == FileRole.PRIVATE ? other : one;
    }

    /** Stricter than {@link #leadsInto}: the path must start in a resource folder or the working directory. */
    private boolean leadsTo(String text, String path) {
        String start = pathPrefixOf(text);
        return path.contains("resources/" + start)
                || path.startsWith(workingDirectory + start)
                        && !ExerciseFolder.SOLUTION.matcher(start).find();
    }

    private static String classPathRoot(String path, String ending, ExerciseSource reader) {
        String root =
                path.startsWith(reader.sourceRoot()) && !reader.sourceRoot().isEmpty()
                        ? reader.sourceRoot()
                        : path.substring(0, path.length() + 1 - ending.length());
        return asYamlPath(root);
    }

    private static String asYamlPath(String folder) {
        return folder.isEmpty() ? "." : folder.substring(0, folder.length() - 1);
    }

    /** A resource of the tests that no string names stays private, unless a visible test may read it. */
    private void addResourceFolders() {
        boolean isPublic = readsFiles
                        && java.with(FileRole.PRIVATE).isEmpty()
                        && java.cut().isEmpty()
                || java.with(FileRole.TESTS).stream().map(ExerciseSource::text).anyMatch(READS_RESOURCES.asPredicate());
        FileRole ofTests = isPublic ? FileRole.TESTS : FileRole.PRIVATE;
        for (String path : files.keySet()) {
            Matcher resource = RESOURCE.matcher(path);
            if (resource.matches()) {
                resources.add(resource.group(1));
                roles.putIfAbsent(
                        path, privateIfInDoubt(path, path.contains("main/resources/") ? FileRole.GIVEN : ofTests));
            } else if (java.exercise().used().stream()
                    .anyMatch(one -> path.equals(one.sourceRoot() + JUNIT_SETTINGS))) {
                resources.add(asYamlPath(FilenameUtils.getPath(path)));
                roles.put(path, FileRole.GIVEN);
            }
        }
    }

    private List<String> handOut(Predicate<String> wanted) {
        List<String> paths = files.keySet().stream()
                .filter(wanted)
                .filter(path -> !roles.containsKey(path) && !looksSecret(path))
                .toList();
        paths.forEach(path -> roles.put(path, FileRole.GIVEN));
        return paths;
    }

    /** The role of each file that has one, by its path. */
    SortedMap<String, FileRole> roles() {
        return roles;
    }

    /** The folders whose files are on the class path. */
    SortedSet<String> resources() {
        return resources;
    }

    String workingDirectory() {
        return asYamlPath(workingDirectory);
    }

    /** The pages that describe the task, as learners get them. */
    List<Path> instructions() {
        return Stream.concat(
                        InstructionPages.among(starter.files().keySet()).stream()
                                .map(starter.files()::get),
                        instructions.stream()
                                .filter(path -> roles.get(path) == FileRole.GIVEN)
                                .map(files::get))
                .toList();
    }
}
