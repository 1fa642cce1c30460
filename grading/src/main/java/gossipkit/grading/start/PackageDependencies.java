package gossipkit.grading.start;

import gossipkit.grading.core.base.CodeSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kit's package dependencies, which tell {@link LabBuild} what to recompile. Packages are written as folders. */
final class PackageDependencies {

    private static final Pattern SOURCE = Pattern.compile("(?:java|jte)/(.*)\\.(?:java|jte)");
    /** A package of the kit, where an import or a qualified type name mentions it. */
    private static final Pattern PACKAGE = Pattern.compile("gossipkit(?:\\.[a-z]\\w*)+(?=\\.[A-Z*])");

    private final Predicate<String> isOfALab;
    /** The text of each source, by its path without the extension. */
    private final Map<String, String> texts = new HashMap<>();

    private final Map<String, Set<String>> dependents = new HashMap<>();

    /** @param sourceRoots the folders {@code src/main}; files among them are ignored */
    PackageDependencies(List<Path> sourceRoots, Predicate<String> isOfALab) throws IOException {
        this.isOfALab = isOfALab;
        for (Path sourceRoot : sourceRoots) {
            for (Map.Entry<String, Path> file : CodeSources.filesIn(sourceRoot).entrySet()) {
                Matcher source = SOURCE.matcher(file.getKey());
                if (source.matches() && !source.group(1).startsWith(ModuleSources.STARTERS + "/")) {
                    add(source.group(1), Files.readString(file.getValue(), StandardCharsets.ISO_8859_1));
                }
            }
        }
    }

    private void add(String source, String text) {
        texts.merge(source, text, String::concat);
        PACKAGE.matcher(text)
                .results()
                .map(named -> named.group().replace('.', '/'))
                .forEach(used -> dependents
                        .computeIfAbsent(used, first -> new HashSet<>())
                        .add(ModuleSources.folderOf(source)));
    }

    /** The given packages, and all packages of labs that use them directly or indirectly. */
    Set<String> withUsersInLabs(Set<String> packages) {
        Set<String> all = new TreeSet<>(packages);
        all.addAll(usersOf(packages).filter(isOfALab).toList());
        return all.equals(packages) ? all : withUsersInLabs(all);
    }

    /** The packages to compile again after those class files have changed. A class that nobody names affects none. */
    Set<String> affectedBy(Set<String> classFiles) {
        Set<String> packages = classFiles.stream()
                .map(ModuleSources::stemOf)
                .distinct()
                .filter(this::isNamedElsewhere)
                .map(ModuleSources::folderOf)
                .collect(Collectors.toSet());
        Set<String> affected = withUsersInLabs(packages);
        usersOf(packages).forEach(affected::add);
        return affected;
    }

    private boolean isNamedElsewhere(String source) {
        String name = source.substring(source.lastIndexOf('/') + 1);
        String home = ModuleSources.folderOf(source);
        Set<String> nearby =
                Stream.concat(Stream.of(home), usersOf(Set.of(home))).collect(Collectors.toSet());
        return texts.keySet().stream()
                .filter(other -> !other.equals(source) && nearby.contains(ModuleSources.folderOf(other)))
                .anyMatch(other -> texts.get(other).contains(name));
    }

    private Stream<String> usersOf(Set<String> packages) {
        return packages.stream().flatMap(used -> dependents.getOrDefault(used, Set.of()).stream());
    }
}
