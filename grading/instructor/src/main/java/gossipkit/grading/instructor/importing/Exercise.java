package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.importing.ExerciseFolder.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what each type of an exercise is: vocabulary, a part of the reference, or a part of the tests. */
final class Exercise {

    private final ExerciseFolder folder;
    private final Source reference;
    private final List<Source> interfaces;
    private final Set<Source> ofReference;
    private final Set<Source> ofTests;
    private final Uses uses;
    private final Set<Source> vocabulary;

    /**
     * @param className the reference, if the user has named it
     * @throws UsageError if these parts cannot be separated
     */
    Exercise(ExerciseFolder folder, Optional<String> className) {
        ReferenceSearch search = new ReferenceSearch(folder);
        this.folder = folder;
        this.reference = search.find(className);
        this.interfaces = search.interfacesOf(reference);
        this.ofReference = folder.reachedFrom(List.of(reference), Source::isOfTests);
        ofReference.removeIf(Source::isOfTests);
        this.ofTests = folder.reachedFrom(
                folder.sources().stream().filter(Source::isOfTests).toList(), this::isReference);
        ofTests.remove(reference);
        this.uses = new Uses(
                reference.type(), ofTests.stream().<Class<?>>map(Source::type).toList());
        this.vocabulary = folder.reachedFrom(sharedTypes(), this::isReference);
        requireSeparable();
        ofReference.removeAll(vocabulary);
        ofTests.removeAll(vocabulary);
    }

    private boolean isReference(Source source) {
        return source == reference;
    }

    /** What both a learner's class and the tests need. */
    private List<Source> sharedTypes() {
        List<Source> shared = new ArrayList<>(interfaces);
        ofReference.stream()
                .filter(one -> ofTests.contains(one) || Throwable.class.isAssignableFrom(one.type()))
                .forEach(shared::add);
        Api.declaredBy(reference.type())
                .filter(uses::has)
                .flatMap(Api::typesOf)
                .flatMap(type -> folder.sourceOf(type).stream())
                .filter(one -> !isReference(one))
                .forEach(shared::add);
        boolean hasTestFolder = ofTests.stream().anyMatch(Source::isInTestFolder);
        ofTests.stream()
                .filter(one -> !one.isOfTests() && (hasTestFolder || inheritsFromAClass(one)))
                .filter(one -> folder.reachedFrom(List.of(one), this::isReference).stream()
                        .noneMatch(used -> isReference(used) || used.isOfTests()))
                .forEach(shared::add);
        return shared;
    }

    private boolean inheritsFromAClass(Source source) {
        return Stream.ofNullable(source.type().getSuperclass())
                .anyMatch(parent -> folder.sourceOf(parent).isPresent());
    }

    private void requireSeparable() {
        String name = reference.name();
        for (Source shared : vocabulary) {
            if (!isReference(shared) && shared.text().words().contains(name)) {
                throw refused(
                        shared,
                        "uses " + name + ", but learners get this file and write " + name
                                + " themselves. Move that code, such as a static factory, into " + name);
            }
            if (!shared.type().isInterface()
                    && !isReference(shared)
                    && shared.type().isAssignableFrom(reference.type())) {
                throw refused(
                        shared,
                        "is a superclass of " + name
                                + " and is used outside of it. Only interfaces can be shared with the tests");
            }
        }
        if (uses.extendIt()) {
            throw refused(
                    reference, "has a subclass among the tests, but they run in another process than a submission");
        }
        for (String field : uses.fields()) {
            throw refused(
                    reference,
                    "has the field " + field
                            + ", which the tests use. They can use only methods, and constants that are numbers or strings");
        }
        for (Class<?> nested : reference.type().getDeclaredClasses()) {
            boolean isShared = Api.declaredBy(reference.type())
                            .filter(uses::has)
                            .flatMap(Api::typesOf)
                            .anyMatch(nested::equals)
                    || ofTests.stream()
                            .anyMatch(test -> test.text()
                                    .text()
                                    .matches("(?s).*\\b" + Pattern.quote(name + "." + nested.getSimpleName())
                                            + "\\b.*"));
            if (isShared) {
                throw refused(
                        reference,
                        "has the nested type " + nested.getSimpleName()
                                + ", which the tests use. Move it into a file of its own, or into the interface");
            }
        }
    }

    private UsageError refused(Source source, String why) {
        return new UsageError(folder.root().resolve(source.file()) + ": " + source.name() + " " + why);
    }

    ExerciseFolder folder() {
        return folder;
    }

    Source reference() {
        return reference;
    }

    /** The interface that the card names. */
    Source labInterface() {
        return interfaces.get(0);
    }

    /** What the tests use of the reference. */
    Uses uses() {
        return uses;
    }

    Set<Source> vocabulary() {
        return vocabulary;
    }

    /** The reference, and the types that only it uses. */
    Set<Source> solution() {
        return ofReference;
    }

    /** The tests, and the types that only they use. */
    Set<Source> tests() {
        return ofTests;
    }

    /** Those that neither the reference nor the tests use. */
    List<Source> unused() {
        return folder.sources().stream()
                .filter(one -> Stream.of(vocabulary, ofReference, ofTests).noneMatch(part -> part.contains(one)))
                .toList();
    }

    /** Whether learners and tests can name that type. */
    boolean isShared(Class<?> type) {
        return type == reference.type()
                || folder.sourceOf(type).map(vocabulary::contains).orElse(true);
    }

    /** The packages that it was written in. */
    SortedSet<String> packages() {
        return folder.sources().stream()
                .map(one -> one.type().getPackageName())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
