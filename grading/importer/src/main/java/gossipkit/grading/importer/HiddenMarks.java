package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;

/** Reads which tests the teacher wants hidden: from the options, then from the earlier import, then from the tests. */
final class HiddenMarks {
    private static final Pattern WORD = Pattern.compile("(?i)hidden|secret(?!ar)");

    private final Exercise exercise;
    private final List<Source> written;
    private final ImportOptions options;
    private final EarlierLab earlier;
    private final Set<Element> marked = new HashSet<>();
    private final SortedSet<String> overruled = new TreeSet<>();

    /** @throws UsageError if an option names a member that no test class has */
    HiddenMarks(
            Exercise exercise, List<Source> written, List<Source> tests, ImportOptions options, EarlierLab earlier) {
        this.exercise = exercise;
        this.written = written;
        this.options = options;
        this.earlier = earlier;
        List<Element> all = tests.stream()
                .flatMap(exercise::types)
                .flatMap(HiddenMarks::withMembers)
                .toList();
        for (String name : Stream.concat(options.hidden().stream(), options.visible().stream())
                .toList()) {
            if (name.contains("#") && all.stream().noneMatch(symbol -> isNamed(symbol, name))) {
                throw new UsageError("no test class has " + name + ": write it as Class#method");
            }
        }
        // A hidden test that was renamed must not become a visible one.
        boolean hidesNewTests = !all.stream().map(HiddenTests::nameOf).toList().containsAll(earlier.hiddenMembers());
        for (Source file : tests) {
            exercise.types(file)
                    .flatMap(HiddenMarks::withMembers)
                    .filter(symbol -> byOption(symbol, file).orElseGet(() -> isHidden(symbol, file, hidesNewTests)))
                    .forEach(marked::add);
        }
    }

    private static Stream<Element> withMembers(Element symbol) {
        return Stream.concat(
                Stream.of(symbol), symbol.getEnclosedElements().stream().flatMap(HiddenMarks::withMembers));
    }

    private static boolean isNamed(Element symbol, String name) {
        return ("." + HiddenTests.nameOf(symbol)).replace('$', '.').endsWith("." + name.replace('$', '.'));
    }

    /** The values of an option that name files, not members. */
    static List<String> wholeFiles(List<String> names) {
        return names.stream().filter(name -> !name.contains("#")).toList();
    }

    /** Whether a name or path has one of the words. Those in the names of the learner's classes are the topic, not a mark. */
    static boolean saysHidden(String name, List<Source> written) {
        String rest = name;
        for (Source source : written) {
            rest = rest.replaceAll("(?i)" + Pattern.quote(source.name()), " ");
        }
        return WORD.matcher(rest).find();
    }

    private Optional<Boolean> byOption(Element symbol, Source file) {
        boolean goesWithFile = HiddenTests.isTest(symbol) || !file.declaresTests();
        List<Predicate<String>> narrowestFirst = List.of(
                name -> name.contains("#") && isNamed(symbol, name), name -> goesWithFile && file.isNamed(name));
        return narrowestFirst.stream()
                .filter(names -> options.hidden().stream().anyMatch(names)
                        || options.visible().stream().anyMatch(names))
                .findFirst()
                .map(names -> options.hidden().stream().anyMatch(names));
    }

    private boolean isHidden(Element symbol, Source file, boolean hidesNewTests) {
        String name = HiddenTests.nameOf(symbol);
        boolean wasHidden =
                earlier.hiddenMembers().contains(name) || earlier.roleOf(file).equals(Optional.of(Role.PRIVATE));
        if (!HiddenTests.isTest(symbol)) {
            boolean isNewClass = !file.declaresTests()
                    && HiddenTests.runsTests(symbol)
                    && earlier.roleOf(file).isEmpty();
            return isNewClass
                    ? looksHidden(symbol, file)
                    : wasHidden && options.visible().isEmpty();
        } else if (wasHidden) {
            return true;
        } else if (!earlier.hasTest(file, symbol.getSimpleName().toString())) {
            return hidesNewTests || looksHidden(symbol, file);
        } else if (looksHidden(symbol, file)) {
            overruled.add(name);
        }
        return false;
    }

    private boolean looksHidden(Element test, Source file) {
        ExerciseFolder folder = exercise.folder();
        boolean isKeptFromStarter = folder.starter().stream().anyMatch(Source::declaresTests)
                && folder.inStarter(file)
                        .filter(begun ->
                                begun.words().contains(test.getSimpleName().toString()))
                        .isEmpty();
        Stream<String> annotations = Stream.iterate(test, Objects::nonNull, Element::getEnclosingElement)
                .flatMap(Annotation::on)
                // The rows of a test are data, whatever words they have.
                .filter(annotation -> !annotation.is(".*Source"))
                .map(Annotation::toString);
        return isKeptFromStarter
                || saysHidden(file.path() + " " + HiddenTests.nameOf(test), written)
                || GraderAnnotations.hides(test)
                        .orElseGet(() -> annotations.anyMatch(text -> saysHidden(text, written)));
    }

    boolean hides(Element symbol) {
        return marked.contains(symbol);
    }

    /** The tests that look hidden, but that the lab has handed out so far. */
    SortedSet<String> overruled() {
        return overruled;
    }
}
