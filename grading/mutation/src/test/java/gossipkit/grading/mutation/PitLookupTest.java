package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PitLookupTest {

    private static final String REGISTER = "solution/src/main/java/gossipkit/solution/versions/VersionedRegister.java";

    private final List<String> warnings = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();

    @TempDir
    private Path folder;

    private KitCopy copy;

    @BeforeEach
    void copyTheKit() throws IOException {
        copy = new KitCopy(folder);
    }

    @Test
    void realResultsOfTwoLabsAreToldApartByPackage() throws IOException {
        copy.mavenHasMutated();

        List<PitMutation> versions =
                reference("versions").results().orElseThrow().mutations();
        List<PitMutation> seal = reference("seal").results().orElseThrow().mutations();

        assertThat(versions)
                .extracting(PitMutation::file)
                .contains("VersionedRegister.java")
                .doesNotContain("Gate.java");
        assertThat(seal).extracting(PitMutation::file).contains("Gate.java").doesNotContain("VersionedRegister.java");
        assertThat(seal).flatExtracting(PitMutation::killedBy).contains("forged.the-forged-farewell");
        assertThat(seal).filteredOn(PitMutation::survived).isNotEmpty().noneMatch(PitMutation::isOpen);
        assertThat(reference("seal").origins()).containsOnly(ResultOrigin.PIT_FILE);
        assertThat(reference("sets").text()).isEqualTo("not run");
        assertThat(find("seal").variantsText()).isEqualTo("not run");
    }

    @Test
    void mavensRunOnAPartOfTheReferenceGivesNoScore() throws IOException {
        Path file = copy.mavenHasMutated();
        Files.writeString(
                file, Files.readString(file).replaceAll("<mutation .*<mutatedMethod>merge<.*</mutation>", ""));

        assertThat(reference("versions").text()).isEqualTo("not run");
    }

    @Test
    void aDeletedFileOfChecksMakesMavensResultsStale() throws IOException {
        copy.mavenHasMutated();

        Files.delete(folder.resolve("tests/src/main/java/gossipkit/tests/seal/ForgedChecks.java"));

        assertThat(reference("seal").stale()).isTrue();
        assertThat(reference("versions").results()).isPresent();
    }

    @Test
    void aFileWithAKillByADeletedCheckIsStale() throws IOException {
        Path file = copy.mavenHasMutated();
        String killer = "<killingTest>[class:gossipkit.tests.versions.GoneChecks]/[property:gone()]</killingTest>";
        Files.writeString(file, Files.readString(file).replaceAll("<killingTests>[^<]+</killingTests>", killer));

        assertThat(reference("versions").text()).isEqualTo("stale");
        assertThat(reference("versions", file).text()).isEqualTo("stale");
    }

    @Test
    void aLaterEditOfTheReferenceMakesOnlyItsLabStale() throws IOException {
        Path file = copy.mavenHasMutated();
        copy.edit(REGISTER, KitCopy.EDITED);

        assertThat(reference("versions")).isEqualTo(PitOutcome.missing("reference", true));
        assertThat(reference("versions", file).text()).isEqualTo("stale");
        assertThat(reference("seal", file).results()).isPresent();
    }

    @Test
    void aLaterEditOfChecksMakesTheLabsStaleThatUseThem() throws IOException {
        copy.mavenHasMutated();

        copy.edit("tests/src/main/java/gossipkit/tests/seal/ForgedChecks.java", KitCopy.EDITED);
        copy.edit("exercise/src/main/java/gossipkit/exercise/versions/VersionedRegister.java", KitCopy.EDITED);
        assertThat(reference("seal").stale()).isTrue();
        assertThat(reference("versions").stale()).isFalse();

        copy.edit("tests/src/main/java/gossipkit/tests/Demands.java", KitCopy.EDITED);
        assertThat(reference("versions").stale()).isTrue();
    }

    @Test
    void aNewFileAboutOtherSourcesIsStale() throws IOException {
        copy.mavenHasMutated();
        copy.write(REGISTER, "\n".repeat(500) + Files.readString(folder.resolve(REGISTER)), KitCopy.SAVED);

        assertThat(reference("versions").text()).isEqualTo("stale");
    }

    @Test
    @Tag("ci")
    void keptResultsOutlastACommentButNotAChangeOfTheCode() throws IOException {
        removeVariants(0);
        assertThat(update().reference().origins()).containsOnly(ResultOrigin.NOW);
        int line = firstLineOfRegister();
        String source = Files.readString(folder.resolve(REGISTER));
        progress.clear();

        copy.write(REGISTER, "// one more line\n" + source, KitCopy.EDITED);
        assertThat(update().reference().origins()).containsOnly(ResultOrigin.CACHE);

        assertThat(progress).isEmpty();
        assertThat(firstLineOfRegister()).isEqualTo(line + 1);

        copy.mavenHasMutated();
        copy.write(REGISTER, source.replace("List.copyOf(", "new java.util.ArrayList<>("), KitCopy.SAVED);
        assertThat(reference("versions").text()).isEqualTo("stale");
    }

    /** Each step of the loop is slow, so the limit on CPU time ends it, long before the one on steps. */
    @Test
    @Tag("weekly")
    void aMutantThatHangsChangesNoOtherVerdict() throws IOException {
        removeVariants(0);
        String source = Files.readString(folder.resolve(REGISTER));
        String loop = "{ while (new int[0].length > 0) { java.util.Arrays.sort(new int[1_000_000]); } }";
        String harmless = "{ int unused = new int[0].length + 1; }";
        copy.write(REGISTER, source.substring(0, source.lastIndexOf('}')) + loop + harmless + "}", KitCopy.EDITED);

        update();

        List<PitMutation> mutations =
                reference("versions").results().orElseThrow().mutations();
        assertThat(mutations)
                .filteredOn(one -> one.status().equals("TIMED_OUT"))
                .isNotEmpty()
                .allMatch(one -> one.source().contains("Arrays.sort"));
        assertThat(mutations)
                .filteredOn(
                        one -> one.source().contains("unused") && one.mutator().equals("MathMutator"))
                .singleElement()
                .matches(PitMutation::survived);
        assertThat(progress).last().asString().isEqualTo(mutations.size() + " of " + mutations.size());
    }

    @Test
    @Tag("weekly")
    void aReferenceThatWorkersShareHasEachMutantOnceAndInOrder() throws IOException, Ungradable {
        removeVariants(0);
        String source = Files.readString(folder.resolve(REGISTER));
        String large = "static int unused(int x) {\n" + "x = x * 3;\n".repeat(301) + "return x; }";
        copy.write(REGISTER, source.substring(0, source.lastIndexOf('}')) + large + "}", KitCopy.EDITED);

        PitOutcome outcome = update().reference();

        List<PitMutation> all =
                new PitRun(new Subjects(), outcome.target().orElseThrow().sources()).mutations();
        assertThat(outcome.mutations().map(PitMutation::line))
                .isEqualTo(all.stream().map(PitMutation::line).toList());
        assertThat(outcome.mutations())
                .allMatch(one -> one.survived() == one.method().endsWith("unused"));
        assertThat(progress).last().isEqualTo(all.size() + " of " + all.size());
    }

    private int firstLineOfRegister() {
        return reference("versions").results().orElseThrow().mutations().stream()
                .filter(mutation -> mutation.file().equals("VersionedRegister.java"))
                .mapToInt(PitMutation::line)
                .min()
                .orElseThrow();
    }

    @Test
    void halfAFileIsRefusedIfNamedAndPassedOverIfNot() throws IOException {
        Path file = copy.mavenHasMutated();
        Files.writeString(file, Files.readString(file).substring(0, 5_000));

        assertThat(reference("versions").text()).isEqualTo("not run");
        assertThat(warnings).singleElement().asString().contains("ignored", "mutations.xml");
        assertThatThrownBy(() -> lookup(file)).isInstanceOf(UsageError.class).hasMessageContaining("not a complete");
    }

    @Test
    void aFileAboutNoLabIsRefused() throws IOException {
        Path file = copy.write("other.xml", "<mutations></mutations>", KitCopy.MUTATED);

        assertThatThrownBy(() -> lookup(file)).isInstanceOf(UsageError.class).hasMessageContaining("has no mutation");
    }

    @Test
    @Tag("weekly")
    void pitMutatesAVariantOnceAndItsSurvivorsTakeExclusions() throws IOException {
        String variant = removeVariants(1);
        update();

        PitResults results = find("versions").ofVariants().results().orElseThrow();
        assertThat(results.score().killed()).isGreaterThan(results.mutations().size() / 2);
        assertThat(progress)
                .last()
                .asString()
                .endsWith(" of " + results.mutations().size());

        String key = results.survivors().get(0).key();
        copy.write(
                "mutants/variants/versions/" + variant + "/equivalent-mutations.txt",
                key + "\n    Why.\n",
                KitCopy.EDITED);
        progress.clear();
        update();

        assertThat(progress).isEmpty();
        assertThat(find("versions").ofVariants().results().orElseThrow().survivors())
                .filteredOn(survivor -> survivor.key().equals(key))
                .isNotEmpty()
                .allMatch(
                        survivor -> survivor.exclusion().orElseThrow().reason().equals("Why."));
    }

    /** Leaves so many variants of the lab, and returns the name of the first. */
    private String removeVariants(int left) throws IOException {
        Path variants = copy.kit().variants(Labs.of("versions"));
        List<String> names = CodeSources.filesIn(variants).keySet().stream()
                .map(file -> file.split("/")[0])
                .distinct()
                .toList();
        for (String name : names.subList(left, names.size())) {
            Files.move(variants.resolve(name), folder.resolve(name));
        }
        return names.get(0);
    }

    private PitFindings update() {
        List<CheckCatalogue> labs = List.of(CheckCatalogue.of(Labs.of("versions")));
        Progress noting = (done, total) -> progress.add(done + " of " + total);
        PitLookup lookup = lookup();
        lookup.updateReferences(labs, noting);
        lookup.updateVariants(labs, noting);
        return lookup.find(labs.get(0));
    }

    private PitOutcome reference(String lab, Path... files) {
        return find(lab, files).reference();
    }

    private PitFindings find(String lab, Path... files) {
        return lookup(files).find(CheckCatalogue.of(Labs.of(lab)));
    }

    private PitLookup lookup(Path... files) {
        return new PitLookup(copy.kit(), List.of(files), warnings::add);
    }
}
