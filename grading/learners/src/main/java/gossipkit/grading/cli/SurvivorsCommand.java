package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.text.SurvivorsText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit survivors}. */
@Command(
        name = "survivors",
        description = {
            "Show which changes to your code your own tests do not notice.",
            "In a handout, mvn -Pmutation verify makes these changes with PIT, and runs your tests on each."
        },
        exitCodeList = {"0:shown", "2:wrong usage, or PIT has no results for your sources", "4:the grader itself failed"
        })
final class SurvivorsCommand implements Callable<Integer> {

    private static final String REPORTS = "exercise/target/pit-reports/";
    private static final String RUN_PIT = "run mvn -Pmutation verify";

    private final Equipment equipment;
    private final KitFolder kit;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "LAB", arity = "0..1", description = "Only this lab (default: each that your tests run).")
    private String named;

    SurvivorsCommand(Equipment equipment) {
        this.equipment = equipment;
        this.kit = equipment.kit();
    }

    @Override
    public Integer call() {
        List<Lab> asked = named == null ? Labs.all() : List.of(Labs.of(named));
        Path file = kit.root().resolve(REPORTS + "mutations.xml");
        if (Files.notExists(file)) {
            throw noResults(asked);
        }
        PitFile results = PitFile.read(file);
        List<Lab> tested = asked.stream()
                .filter(lab -> SurvivorsText.isTested(mutations(results, lab)))
                .toList();
        if (tested.isEmpty()) {
            throw noResults(asked);
        }
        tested.forEach(lab -> requireCurrent(lab, results));
        show(tested, results);
        tested.forEach(this::warn);
        return ExitStatus.OK.code();
    }

    private void show(List<Lab> labs, PitFile results) {
        PrintWriter out = spec.commandLine().getOut();
        SurvivorsText text = new SurvivorsText(kit.root(), Terminal.paint(spec));
        labs.forEach(lab -> out.print("\n" + text.of(lab.id(), mutations(results, lab))));
        if (labs.stream().anyMatch(lab -> SurvivorsText.hasSurvivors(mutations(results, lab)))) {
            out.println("\nFor each survivor, write a test that fails with that change. Some changes break no rule:");
            out.println("no correct test can notice those.");
        }
        out.println("The whole source with all changes: " + REPORTS + "index.html");
        out.flush();
    }

    /** PIT runs tests that would not be graded, so its results may promise too much. */
    private void warn(Lab lab) {
        if (Files.isDirectory(kit.ownTests(lab))) {
            String warnings;
            try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "tests")) {
                warnings = TestsAtHome.warnings(equipment, lab, progress, Terminal.paint(spec));
            }
            PrintWriter out = spec.commandLine().getOut();
            out.print(warnings.isEmpty() ? "" : "\nUnder your instructor's rules, in " + lab + ":\n" + warnings);
            out.flush();
        }
    }

    private static List<PitFile.Entry> mutations(PitFile results, Lab lab) {
        return results.in("gossipkit.exercise." + lab);
    }

    private UsageError noResults(List<Lab> asked) {
        String lab = asked.size() == 1 ? asked.get(0).id() : "LAB";
        return new UsageError("PIT has not run any test of your class: put tests into"
                + " exercise/src/test/java/gossipkit/exercise/" + lab + ", and " + RUN_PIT
                + (kit.isLearners() ? "" : " in a kit from " + KitCommand.of("handout"))
                + ". exercise/" + lab + "/README.md ends with an example");
    }

    /** After an edit, the results would point to the wrong lines. */
    private void requireCurrent(Lab lab, PitFile results) {
        for (Path folder : List.of(kit.exercise(lab), kit.ownTests(lab))) {
            try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                for (Path source : files.filter(one -> one.toString().endsWith(".java"))
                        .sorted()
                        .toList()) {
                    if (Files.getLastModifiedTime(source).compareTo(results.written()) > 0) {
                        throw new UsageError(
                                source.getFileName() + " has changed since PIT ran: " + RUN_PIT + " again");
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                throw new UsageError("cannot read " + folder + ": " + e.getMessage(), e);
            }
        }
    }
}
