package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gossipkit.grading.compat.LegacySourceRewriter;
import gossipkit.grading.core.base.OutputFolder;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sources that use the public types of a release still compile. */
@Tag("exhaustive")
class PublicTypesTest {

    @TempDir
    private Path folder;

    /** Japicmp finds what has changed, and the compiler of courses decides whether that breaks a use of it. */
    @ParameterizedTest
    @MethodSource(Release.EACH_WITH_LABS)
    void aUseOfEachChangedMemberStillCompiles(Release release) throws IOException {
        Signature released = Signature.read(List.of(release.file("signature.jar")));
        Path course = folder.resolve("course");
        String uses = OldUses.source(breaks(released, Signature.ofKit()).values());
        OutputFolder.writeFile(course.resolve("checks/swim/Uses.java"), uses);

        assertThat(released.classes()).containsKey("gossipkit/swim/MembershipProtocol");
        assertThatCode(() -> new CompiledCourse(course).close()).as(uses).doesNotThrowAnyException();
    }

    @Test
    void theFirstReleaseHasOnlyTheChangesThatItsUpgradeCovers() throws IOException {
        Signature released = Signature.read(List.of(Release.FIRST.file("signature.jar")));

        assertThat(breaks(released, Signature.ofKit())).containsOnlyKeys(Release.FIRST.lines("known-changes.txt"));
    }

    @Test
    void aRemovedTypeIsNoticed() throws IOException {
        Signature without = Signature.ofKit().offered();
        without.classes().remove("gossipkit/swim/ConvergenceStats");

        assertThat(breaks(Signature.ofKit().offered(), without)).containsOnlyKeys("gossipkit.swim.ConvergenceStats");
    }

    /** What japicmp calls incompatible, by name, even with the new names that {@code kit upgrade} writes. */
    private SortedMap<String, JApiCompatibility> breaks(Signature before, Signature after) throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        Path older = before.write(folder.resolve("before.jar"), LegacySourceRewriter::renamed);
        Path newer = after.write(folder.resolve("after.jar"), UnaryOperator.identity());
        return new JarArchiveComparator(options)
                        .compare(
                                new JApiCmpArchive(older.toFile(), "before"),
                                new JApiCmpArchive(newer.toFile(), "after"))
                        .stream()
                        .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                        .flatMap(PublicTypesTest::breaks)
                        .collect(Collectors.toMap(Break::name, Break::part, (one, same) -> one, TreeMap::new));
    }

    private static Stream<Break> breaks(JApiClass type) {
        String name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return Stream.of(new Break(name, type));
        }
        Stream<Break> own = Stream.concat(Stream.of(type, type.getSuperclass()), type.getInterfaces().stream())
                .filter(PublicTypesTest::isBroken)
                .map(part -> new Break(name, type));
        Stream<Break> fields = type.getFields().stream()
                .filter(PublicTypesTest::isBroken)
                .map(field -> new Break(name + "#" + field.getName(), field));
        Stream<Break> methods = Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                .filter(method -> isBroken(method) && !isNewWithDefault(method))
                .map(method -> new Break(name + "#" + describe(method), method));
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

    private record Break(String name, JApiCompatibility part) {}
}
