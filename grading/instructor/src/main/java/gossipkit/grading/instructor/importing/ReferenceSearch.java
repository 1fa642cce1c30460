package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.ClassSource;
import gossipkit.grading.instructor.importing.ExerciseFolder.Source;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the class that learners are to write: the one that implements an interface of the exercise and is tested. */
final class ReferenceSearch {

    private final ExerciseFolder folder;

    ReferenceSearch(ExerciseFolder folder) {
        this.folder = folder;
    }

    /**
     * @param named its simple name, if the user has given it
     * @throws UsageError if there is none, or several
     */
    Source find(Optional<String> named) {
        List<Source> tests = folder.sources().stream().filter(Source::isOfTests).toList();
        if (tests.isEmpty()) {
            throw new UsageError("there is no test of JUnit 5 or jqwik in " + folder.root());
        }
        List<Source> candidates = folder.reachedFrom(tests, none -> false).stream()
                .filter(this::isImplementation)
                .toList();
        if (candidates.isEmpty()) {
            throw new UsageError(
                    "the tests in " + folder.root() + " use no class that implements an interface of that folder:"
                            + " put the interface, the reference and the tests into it");
        }
        List<Source> chosen = candidates.stream()
                .filter(one -> named.map(one.name()::equals)
                        .orElseGet(() -> candidates.stream().noneMatch(other -> isUsedBy(one, other))))
                .toList();
        if (chosen.size() != 1) {
            throw new UsageError("which class do learners write? Add --class with one of "
                    + (chosen.isEmpty() ? candidates : chosen)
                            .stream().map(Source::name).collect(Collectors.joining(", ")));
        }
        return chosen.get(0);
    }

    private boolean isImplementation(Source source) {
        Class<?> type = source.type();
        return !source.isOfTests()
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isEnum()
                && !interfacesOf(source).isEmpty();
    }

    /** Such as a test's own clock, or a record that the other takes: the other uses its interface, but has another. */
    private boolean isUsedBy(Source one, Source other) {
        return Collections.disjoint(interfacesOf(one), interfacesOf(other))
                && folder.reachedFrom(List.of(other), Source::isOfTests).containsAll(interfacesOf(one));
    }

    /** The interfaces of the exercise that a class implements, the one with the most methods first. */
    List<Source> interfacesOf(Source source) {
        return new ClassSource(source.type(), name -> name)
                .supertypes().stream()
                        .filter(type -> type.isInterface() && type.getDeclaringClass() == null)
                        .sorted(Comparator.comparingInt(type -> -type.getMethods().length))
                        .flatMap(type -> folder.sourceOf(type).stream())
                        .toList();
    }
}
