package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.SourceMembers;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * Decides which tests of an imported project the teacher wants hidden. Command-line options take precedence over the
 * earlier import, and the earlier import over hints in the tests, such as names and annotations.
 */
final class HiddenTestHints {
    private static final Pattern HIDDEN_WORD = Pattern.compile("(?i)hidden|secret(?!ar)");

    private static final Pattern SOLUTION_NAME = Pattern.compile(".*(Oracle|Solution).*|Ref(erence)?\\p{Lu}.*");

    private final CompiledExercise exercise;
    private final List<ExerciseSource> written;
    private final ImportOptions options;
    private final EarlierLab earlier;
    private final Set<Element> hiddenSymbols = new HashSet<>();
    private final SortedSet<String> overruled = new TreeSet<>();

    /** {@code written} has the classes that learners write. Throws a {@link UsageError} for an unknown member. */
    HiddenTestHints(
            CompiledExercise exercise,
            List<ExerciseSource> written,
            List<ExerciseSource> tests,
            ImportOptions options,
            EarlierLab earlier) {
        this.exercise = exercise;
        this.written = written;
        this.options = options;
        this.earlier = earlier;
        List<Element> all = tests.stream()
                .flatMap(exercise::types)
                .flatMap(HiddenTestHints::withMembers)
                .toList();
        for (String name : Stream.concat(options.hidden().stream(), options.visible().stream())
                .toList()) {
            if (name.contains("#") && all.stream().noneMatch(symbol -> isNamed(symbol, name))) {
                throw new UsageError("no test class has " + name + ": write it as Class#method");
            }
        }
        // A hidden test that was renamed must not become a visible one.
        boolean hidesNewTests = !all.stream().map(HiddenTests::nameOf).toList().containsAll(earlier.hiddenMembers())
                || earlier.hasNamedStarter() && options.starter().isEmpty();
        for (ExerciseSource file : tests) {
            Set<String> keptBack = keptBackIn(file);
            exercise.types(file)
                    .flatMap(HiddenTestHints::withMembers)
                    .filter(symbol -> hiddenByOption(symbol, file)
                            .orElseGet(() ->
                                    keptBack.contains(HiddenTests.nameOf(symbol).replaceAll("[#$]", "."))
                                            || isHidden(symbol, file, hidesNewTests)))
                    .forEach(hiddenSymbols::add);
        }
    }

    /** The classes and members that differ from the starter's copy. If there is no copy: those in a marked region. */
    private Set<String> keptBackIn(ExerciseSource file) {
        if (options.published().anyMatch(file::isNamed)
                || earlier.hasPublished(file.path(), file.file())
                        && options.starter().isEmpty()) {
            return Set.of();
        }
        SourceMembers members = file.members();
        List<SolutionMarkers.Region> regions = file.marked();
        Stream<String> names = exercise.folder()
                .inStarter(file)
                .filter(copy -> !copy.equals(file))
                .map(copy -> members.differingFrom(copy.members()).stream())
                .orElseGet(() -> members.tokens().entrySet().stream()
                        .filter(member -> member.getValue().stream()
                                .anyMatch(token -> ExerciseSource.isIn(regions, token.start())))
                        .map(Map.Entry::getKey));
        return names.map(name -> name.replace(".<init>", "")).collect(Collectors.toSet());
    }

    private static Stream<Element> withMembers(Element symbol) {
        return Stream.concat(
                Stream.of(symbol), symbol.getEnclosedElements().stream().flatMap(HiddenTestHints::withMembers));
    }

    private static boolean isNamed(Element symbol, String name) {
        return ("." + HiddenTests.nameOf(symbol)).replace('$', '.').endsWith("." + name.replace('$', '.'));
    }

    /** The values of an option that name files, not members. */
    static List<String> wholeFiles(List<String> names) {
        return names.stream().filter(name -> !name.contains("#")).toList();
    }

    /** Whether a name or path says "hidden" or "secret". Names of learners' classes, like SecretSanta, are ignored. */
    static boolean saysHidden(String name, List<ExerciseSource> written) {
        String rest = name;
        for (ExerciseSource source : written) {
            rest = rest.replaceAll("(?i)" + Pattern.quote(source.name()), " ");
        }
        return HIDDEN_WORD.matcher(rest).find();
    }

    /** True for {@code --hidden}, false for {@code --visible}, empty if neither applies. The narrowest name wins. */
    private Optional<Boolean> hiddenByOption(Element symbol, ExerciseSource file) {
        // Whether an option for a whole class or file covers this symbol. Helpers in a test class are not covered.
        boolean goesWithFile = HiddenTests.isTest(symbol)
                || !file.declaresTests()
                || isOtherThanMainClass(symbol, file) && !HiddenTests.runsTests(symbol);
        String type = HiddenTests.nameOf(symbol).replaceFirst("[#$].*", "");
        // The name of a class means that class alone. To be safe, hiding the first class of a file hides the file.
        Predicate<String> meansFile = name -> ExerciseFolder.liesIn(file.path(), name)
                || options.hidden().contains(name) && ("." + file.qualifiedName()).endsWith("." + name);
        List<Predicate<String>> narrowestFirst = List.of(
                name -> name.contains("#") && isNamed(symbol, name),
                name -> goesWithFile && file.isNamed(name) && ("." + type).endsWith("." + name),
                name -> goesWithFile && meansFile.test(name));
        return narrowestFirst.stream()
                .filter(names -> options.hidden().stream().anyMatch(names)
                        || options.visible().stream().anyMatch(names))
                .findFirst()
                .map(names -> options.hidden().stream().anyMatch(names));
    }

    private static boolean isOtherThanMainClass(Element symbol, ExerciseSource file) {
        return symbol instanceof TypeElement && !symbol.toString().equals(file.qualifiedName());
    }

    private boolean isSecondSolution(Element symbol, ExerciseSource file) {
        return isOtherThanMainClass(symbol, file)
                && withMembers(symbol).noneMatch(HiddenTests::isTest)
                && SOLUTION_NAME.matcher(symbol.getSimpleName()).matches()
                && earlier.roleOf(file).isEmpty();
    }

    /** Used if no option applies. The earlier import's decisions stay, and new tests go by their hints. */
    private boolean isHidden(Element symbol, ExerciseSource file, boolean hidesNewTests) {
        String name = HiddenTests.nameOf(symbol);
        boolean wasHidden =
                earlier.hiddenMembers().stream().anyMatch(part -> name.matches(Pattern.quote(part) + "([#$].*)?"))
                        || earlier.roleOf(file).equals(Optional.of(FileRole.PRIVATE));
        if (!HiddenTests.isTest(symbol)) {
            boolean isNewClass = !file.declaresTests()
                    && HiddenTests.runsTests(symbol)
                    && earlier.roleOf(file).isEmpty();
            return isNewClass
                    ? looksHidden(symbol, file)
                    : wasHidden && options.visible().isEmpty() || isSecondSolution(symbol, file);
        } else if (wasHidden) {
            return true;
        } else if (!earlier.hasTest(file, symbol.getSimpleName().toString())) {
            return hidesNewTests || looksHidden(symbol, file);
        } else if (looksHidden(symbol, file)) {
            overruled.add(name);
        }
        return false;
    }

    private boolean looksHidden(Element test, ExerciseSource file) {
        ExerciseFolder folder = exercise.folder();
        boolean isKeptFromStarter = (exercise.isTestsOnly() || folder.starterHasAllVisibleTests())
                && folder.inStarter(file).isEmpty();
        Stream<String> annotations = Stream.iterate(test, Objects::nonNull, Element::getEnclosingElement)
                .flatMap(SourceAnnotation::on)
                // Annotations such as @CsvSource hold test data, so their words do not hide a test.
                .filter(annotation -> !annotation.is(".*Source"))
                .map(SourceAnnotation::toString);
        return isKeptFromStarter
                || saysHidden(file.path() + " " + HiddenTests.nameOf(test), written)
                || GraderAnnotations.hides(test)
                        .orElseGet(() -> annotations.anyMatch(text -> saysHidden(text, written)));
    }

    boolean hides(Element symbol) {
        return hiddenSymbols.contains(symbol);
    }

    /** The tests that look hidden, but that the lab has handed out so far. */
    SortedSet<String> overruled() {
        return overruled;
    }
}
