package gossipkit.grading.importer;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.Role;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides who gets the files that are not Java: data, instructions and the build file. When in doubt, nobody does. */
final class OtherFiles {
    private static final Pattern RESOURCE = Pattern.compile("((?:.*?/)?resources)/.*");
    private static final Pattern INSTRUCTIONS = Pattern.compile(
            "(?i)([^/]+/)?(readme|instruction|introduction|assignment|exercise|task|spec|problem|question|description|handout|aufgabe|[eé]nonc|sujet|lab|hw)"
                    + "[^/]*\\.(md|txt|html?|pdf|docx?|odt|rst|adoc)|readme");
    private static final Pattern OF_PROJECT = Pattern.compile(
            "(?i)pom\\.xml|build\\.xml|(build|settings)\\.gradle(\\.kts)?|gradle(\\.properties|w|w\\.bat|/.*)|(licen[sc]e|copying|notice)[^/]*");
    private static final Pattern ILLUSTRATION = Pattern.compile("(?i).*\\.(png|svg|jpe?g|gif|css|pdf|md|html?)");
    private static final Pattern READS_RESOURCES = Pattern.compile("get(System)?Resource|resources\\s*=");

    private final SourceRoles java;
    private final SortedMap<String, Path> files;
    private final SortedMap<String, Role> roles = new TreeMap<>();

    /** Code may put a name together, so a string that leads into a folder counts for the files that nothing names. */
    private final Map<String, Role> inNamedFolders = new HashMap<>();

    private final SortedSet<String> resources = new TreeSet<>();
    private final List<String> instructions;
    private final String workingDirectory;

    OtherFiles(SourceRoles java, ImportOptions options, EarlierLab earlier) {
        this.java = java;
        files = new TreeMap<>(java.exercise().folder().files());
        files.keySet().removeIf(path -> path.endsWith(".java"));
        workingDirectory = findWorkingDirectory();
        for (Role role : List.of(Role.LEARNER, Role.GIVEN, Role.TESTS, Role.PRIVATE)) {
            java.with(role).forEach(source -> addNamedIn(source, role));
        }
        inNamedFolders.forEach(roles::putIfAbsent);
        addResourceFolders();
        roles.replaceAll((path, role) -> HiddenMarks.saysHidden(path, java.written()) ? Role.PRIVATE : role);
        instructions = handOut(INSTRUCTIONS.asMatchPredicate());
        handOut(OF_PROJECT.asMatchPredicate());
        for (String page : instructions) {
            String text = page.matches("(?i).*\\.(pdf|docx?|odt)") ? "" : TextFile.read(files.get(page));
            handOut(path -> ILLUSTRATION.matcher(path).matches()
                    && text.contains(path.replace(page.replaceFirst("[^/]*$", ""), "")));
        }
        files.keySet().forEach(path -> earlier.roleOf(path).ifPresent(role -> roles.put(path, role)));
        assign(options.given(), Role.GIVEN);
        assign(options.visible(), Role.TESTS);
        assign(options.hidden(), Role.PRIVATE);
        assign(options.excluded(), Role.UNUSED);
    }

    private void assign(List<String> places, Role role) {
        places.stream().flatMap(this::filesAt).forEach(path -> roles.put(path, role));
    }

    private Stream<String> filesAt(String place) {
        return files.keySet().stream().filter(path -> ExerciseFolder.liesIn(path, place));
    }

    /** Of the folders above the sources, the one from which most of their strings lead to a file. */
    private String findWorkingDirectory() {
        List<Source> sources = java.exercise().used();
        List<String> strings =
                sources.stream().flatMap(Source::strings).distinct().toList();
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
    private void addNamedIn(Source source, Role role) {
        boolean readsResources = READS_RESOURCES.matcher(source.text()).find();
        for (String text : source.strings().toList()) {
            Role ofFile = switch (role) {
                case LEARNER -> Role.GIVEN;
                case TESTS -> java.hidden().showsText(text) ? Role.TESTS : Role.PRIVATE;
                default -> role;
            };
            String ending = "/" + text.replaceFirst("^\\.?/", "");
            for (String path : files.keySet()) {
                if (("/" + path).endsWith(ending)) {
                    roles.merge(path, ofFile, OtherFiles::morePublic);
                    if (readsResources && !RESOURCE.matcher(path).matches()) {
                        resources.add(classPathRoot(path, ending, source));
                    }
                } else if (leadsTo(ending.substring(1), path)) {
                    inNamedFolders.merge(path, ofFile, OtherFiles::morePublic);
                }
            }
        }
    }

    private static Role morePublic(Role one, Role other) {
        return one == Role.PRIVATE ? other : one;
    }

    private boolean leadsTo(String text, String path) {
        String start = text.contains("/") ? text : text + "/";
        return path.contains("resources/" + start)
                || path.startsWith(workingDirectory + start)
                        && !ExerciseFolder.SOLUTION.matcher(start).find();
    }

    private static String classPathRoot(String path, String ending, Source reader) {
        String root =
                path.startsWith(reader.sourceRoot()) && !reader.sourceRoot().isEmpty()
                        ? reader.sourceRoot()
                        : path.substring(0, path.length() + 1 - ending.length());
        return inCard(root);
    }

    private static String inCard(String folder) {
        return folder.isEmpty() ? "." : folder.substring(0, folder.length() - 1);
    }

    /** A resource of the tests that no string names stays private, unless a visible test may read it. */
    private void addResourceFolders() {
        boolean isPublic =
                java.with(Role.PRIVATE).isEmpty() && java.hidden().members().isEmpty()
                        || java.with(Role.TESTS).stream().map(Source::text).anyMatch(READS_RESOURCES.asPredicate());
        Role ofTests = isPublic ? Role.TESTS : Role.PRIVATE;
        for (String path : files.keySet()) {
            Matcher resource = RESOURCE.matcher(path);
            if (resource.matches()) {
                resources.add(resource.group(1));
                roles.putIfAbsent(path, path.contains("main/resources/") ? Role.GIVEN : ofTests);
            }
        }
    }

    private List<String> handOut(Predicate<String> wanted) {
        List<String> paths = files.keySet().stream()
                .filter(wanted)
                .filter(path -> !roles.containsKey(path)
                        && !ExerciseFolder.SOLUTION.matcher(path).find())
                .filter(path -> !HiddenMarks.saysHidden(path, java.written()))
                .toList();
        paths.forEach(path -> roles.put(path, Role.GIVEN));
        return paths;
    }

    /** The role of each file that has one, by its path. */
    SortedMap<String, Role> roles() {
        return roles;
    }

    /** The folders whose files are on the class path. */
    SortedSet<String> resources() {
        return resources;
    }

    String workingDirectory() {
        return inCard(workingDirectory);
    }

    /** The paths of the pages that describe the task. */
    List<String> instructions() {
        return instructions.stream()
                .filter(path -> roles.get(path) == Role.GIVEN)
                .toList();
    }
}
