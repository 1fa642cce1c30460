package gossipkit.grading.importer;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.TestLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Collects the jars that an imported project needs in addition to the kit's own test libraries. */
final class ExerciseJars {

    private static final Pattern CLASS_NAME = Pattern.compile("[a-z][\\w$]*+(?:/[\\w$]++)++");

    /** The classes of each candidate jar, required or not, with names such as {@code org/mockito/Mock}. */
    private final Map<Path, Set<String>> classes = new LinkedHashMap<>();

    private final Set<Path> required = new LinkedHashSet<>();
    private final Map<Path, Set<String>> offered = new LinkedHashMap<>();

    /** Adds jars for learners' own tests alone. Submissions and the teacher's tests never get them. */
    void offerToOwnTests(Collection<Path> jars) {
        for (Path jar : jars) {
            Set<String> names = classesIn(jar);
            boolean isNew = Stream.concat(required.stream().map(classes::get), offered.values().stream())
                    .allMatch(other -> Collections.disjoint(other, names));
            if (!names.isEmpty() && isNew) {
                offered.put(jar, names);
            }
        }
    }

    List<Path> offered() {
        return List.copyOf(offered.keySet());
    }

    /** Adds jars that the lab keeps, whether or not a source names them. */
    void require(Collection<Path> jars) {
        addCandidates(jars);
        jars.stream().filter(classes::containsKey).forEach(required::add);
    }

    /** Adds the jars in the project's folder. Only jars that the sources use are kept, which omits build tools. */
    void addUsed(Collection<Path> jars, List<ExerciseSource> sources) {
        addCandidates(jars);
        required.addAll(usedBy(sources));
    }

    private void addCandidates(Collection<Path> jars) {
        for (Path jar : jars) {
            Set<String> names = classesIn(jar);
            boolean isKnown = classes.keySet().stream()
                    .anyMatch(other -> other.getFileName().equals(jar.getFileName())
                            || classes.get(other).containsAll(names));
            if (!names.isEmpty() && !isKnown) {
                classes.put(jar, names);
            }
        }
    }

    /** Whether learners get the jar's classes anyway: with the lab, or among the kit's test libraries. */
    boolean isPublic(Path jar) {
        return required.contains(jar)
                || classesIn(jar).isEmpty() && !classesIn(jar, _ -> true).isEmpty();
    }

    private static Set<String> classesIn(Path jar) {
        return classesIn(jar, name -> !TestLibrary.provides(name));
    }

    private static Set<String> classesIn(Path jar, Predicate<String> wanted) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.contains("-") && wanted.test(name))
                    .map(name -> name.replace(".class", ""))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UsageError(
                    jar + " cannot be read as a jar: " + FileErrors.reason(e) + ". Replace it, or leave it out", e);
        }
    }

    /** Learners get all jars. So this drops an offered jar with a secret class, and refuses a required one. */
    void requireNoClassOf(List<ExerciseSource> secret) {
        secret.forEach(source -> offered.values()
                .removeIf(names -> names.contains(source.qualifiedName().replace('.', '/'))));
        for (Path jar : required) {
            for (ExerciseSource source : secret) {
                if (classes.get(jar).contains(source.qualifiedName().replace('.', '/'))) {
                    throw source.refusal(
                            "is also in " + jar + ", which learners would get. Remove the class from that jar");
                }
            }
        }
    }

    List<Path> jars() {
        return List.copyOf(required);
    }

    /** The jars that the sources use, directly or not. A class that has a source needs no jar. */
    Set<Path> usedBy(List<ExerciseSource> sources) {
        Set<String> declared =
                sources.stream().flatMap(one -> one.qualifiedNames().stream()).collect(Collectors.toSet());
        List<Path> named = classes.keySet().stream()
                .filter(jar -> classes.get(jar).stream()
                        .map(type -> type.replace('/', '.'))
                        .anyMatch(type ->
                                !declared.contains(type) && sources.stream().anyMatch(one -> mentions(one, type))))
                .toList();
        return GraphSearch.from(named, this::neededBy);
    }

    private static boolean mentions(ExerciseSource source, String type) {
        String packageName = ClassFiles.packageName(type);
        return source.words().contains(ClassFiles.simpleName(type))
                && (source.packageName().equals(packageName)
                        || !packageName.isEmpty() && source.text().contains(packageName + "."));
    }

    private List<Path> neededBy(Path jar) {
        try {
            Set<String> named = CodeSources.contents(jar, name -> name.endsWith(".class")).values().stream()
                    .flatMap(bytes -> CLASS_NAME
                            .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                            .results())
                    .map(MatchResult::group)
                    .filter(name -> !classes.get(jar).contains(name))
                    .collect(Collectors.toSet());
            return classes.keySet().stream()
                    .filter(other -> !Collections.disjoint(classes.get(other), named))
                    .toList();
        } catch (IOException e) {
            throw new UsageError(jar + " cannot be read: " + FileErrors.reason(e), e);
        }
    }
}
