package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.SmallReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurvivorAnnotationsTest {

    private static final String REFERENCE = "kit/solution/src/main/java/gossipkit/solution/swim/Pinger.java";

    @TempDir
    private Path folder;

    @Test
    void tenAreMarkedAndTheNewOnesComeFirst() throws IOException {
        new InstructorFolder(folder, new Backups()).write(List.of(report(Status.KILLED, "ABCDEFGHIJKL", "A")));

        List<String> lines = annotations(report(Status.SURVIVED, "ABCDEFGHIJKLLM", "AB"));

        assertThat(lines).hasSize(11);
        assertThat(lines.get(0))
                .startsWith("::warning title=swim%3A new survivor::Pinger.java:3, ")
                .contains("mutant:two");
        assertThat(lines.get(1)).contains("new survivor", "PIT: `Pinger.one | M |");
        assertThat(lines.get(2)).contains("new survivor", "variant bits: `Pinger.one | B |");
        assertThat(lines.subList(3, 5))
                .allMatch(line -> line.contains("survivor%2C maybe new") && line.contains("| L"));
        assertThat(lines.subList(5, 10)).noneMatch(line -> line.contains("new"));
        assertThat(lines.get(10)).startsWith("::notice ").contains("10 of 17");
    }

    @Test
    void noSurvivorIsNewAfterAReportThatDidNotListThoseOfVariants() throws IOException {
        InstructorReport report = report(Status.KILLED, "A", "AB");
        new InstructorFolder(folder, new Backups()).write(List.of(report));
        Path history = folder.resolve("swim").resolve(History.FILE);
        Files.writeString(history, Files.readString(history).replaceAll(",\"variantSurvivors\":.*\"]", ""));

        assertThat(history).content().doesNotContain("variantSurvivors");
        assertThat(annotations(report)).hasSize(3).noneMatch(line -> line.contains("new"));
    }

    @Test
    void theFirstReportCallsNoneNewAndSkipsExcludedOnes() throws IOException {
        assertThat(annotations(SmallReport.report()))
                .hasSize(2)
                .noneMatch(line -> line.contains("new") || line.contains("MathMutator"));
    }

    @Test
    void aFileHasItsPathFromTheRootOfTheRepository() {
        assertThat(pathBeside(".git/HEAD")).contains(REFERENCE);
    }

    @Test
    void aFileOfTheZipHasNoPath() {
        assertThat(pathBeside("kit/grading/gossipkit-grading.jar")).isEmpty();
    }

    @Test
    void aFileOfAnotherRepositoryHasNoPath() {
        assertThat(pathBeside("kit/.git/HEAD")).isEmpty();
    }

    private Optional<String> pathBeside(String file) {
        Stream.of(".git/HEAD", REFERENCE, file).forEach(one -> OutputFolder.writeFile(folder.resolve(one), ""));
        KitFolder kit = new KitFolder(folder.resolve("kit"));
        PitTarget target = new PitTarget(true, Swim.sources("solution", SmallReport.sources("")), kit.root());
        return new SourceRepository(kit, folder).pathOf(target, "Pinger.java");
    }

    private List<String> annotations(InstructorReport report) throws IOException {
        new InstructorFolder(folder, new Backups())
                .writeForJob(List.of(report), List.of(), new SourceRepository(Checkout.KIT, folder));
        return Files.readAllLines(folder.resolve("annotations.txt"));
    }

    /** Each letter names the mutator of one survivor. */
    private static InstructorReport report(Status written, String inReference, String inVariant) {
        return SmallReport.report(List.of(SmallReport.ANSWERS), written)
                .with(new PitFindings(
                        SmallReport.ofReference(survivors(inReference)),
                        List.of(SmallReport.ofVariant("bits", survivors(inVariant)))));
    }

    private static PitResults survivors(String mutators) {
        return new PitResults(Stream.of(mutators.split(""))
                .map(mutator -> SmallReport.mutation(mutator, "SURVIVED"))
                .toList());
    }
}
