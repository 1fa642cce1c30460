package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.compat.OldSource;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sources that use the public types of a release still compile, as japicmp judges it. */
class PublicTypesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource(Release.EACH)
    void sourcesThatUseItsPublicTypesStillCompile(Release release) throws IOException {
        Signature released = Signature.read(List.of(release.file("signature.jar")));

        assertThat(released.classes()).containsKey("gossipkit/swim/MembershipProtocol");
        assertThat(breaks(released, Signature.ofKit()))
                .as("incompatible changes that are not in " + release.file("known-changes.txt"))
                .containsExactlyInAnyOrderElementsOf(release.lines("known-changes.txt"));
    }

    @Test
    void aRemovedTypeIsNoticed() throws IOException {
        Signature without = Signature.ofKit().offered();
        without.classes().remove("gossipkit/swim/ConvergenceStats");

        assertThat(breaks(Signature.ofKit().offered(), without)).containsExactly("gossipkit.swim.ConvergenceStats");
    }

    /** What no longer compiles, even with the new names that {@code kit upgrade} writes. */
    private SortedSet<String> breaks(Signature before, Signature after) throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        Path older = before.write(folder.resolve("before.jar"), OldSource::renamed);
        Path newer = after.write(folder.resolve("after.jar"), UnaryOperator.identity());
        return new JarArchiveComparator(options)
                        .compare(
                                new JApiCmpArchive(older.toFile(), "before"),
                                new JApiCmpArchive(newer.toFile(), "after"))
                        .stream()
                        .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                        .flatMap(PublicTypesTest::breaks)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return Stream.of(name);
        }
        Stream<String> own = Stream.concat(Stream.of(type, type.getSuperclass()), type.getInterfaces().stream())
                .filter(PublicTypesTest::isBroken)
                .map(part -> name);
        Stream<String> fields =
                type.getFields().stream().filter(PublicTypesTest::isBroken).map(field -> name + "#" + field.getName());
        Stream<String> methods = Stream.<JApiBehavior>concat(
                        type.getConstructors().stream(), type.getMethods().stream())
                .filter(method -> isBroken(method) && !isNewWithDefault(method))
                .map(method -> name + "#" + describe(method));
        return Stream.of(own, fields, methods).flatMap(part -> part);
    }

    private static boolean isBroken(JApiCompatibility part) {
        return part.getCompatibilityChanges().stream()
                .anyMatch(change -> !change.isSourceCompatible()
                        && change.getType() != JApiCompatibilityChangeType.METHOD_NEW_DEFAULT);
    }

    /** Japicmp takes a new element of an annotation for an abstract method, even if it has a default value. */
    private static boolean isNewWithDefault(JApiBehavior behavior) {
        return behavior instanceof JApiMethod method
                && method.getChangeStatus() == JApiChangeStatus.NEW
                && method.getNewMethod().orElseThrow().getMethodInfo().getAttribute("AnnotationDefault") != null;
    }

    private static String describe(JApiBehavior method) {
        return (method instanceof JApiMethod ? method.getName() : "new")
                + method.getParameters().stream()
                        .map(parameter -> parameter.getType().replaceAll(".*[.$]", ""))
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
