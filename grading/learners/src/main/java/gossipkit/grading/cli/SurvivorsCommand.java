package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.SurvivorsText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kit survivors}: lists the mutants that the learner's own tests do not kill. */
@Command(
        name = "survivors",
        description = {
            "Show which changes to your code your own tests do not notice.",
            "In a handout, ./mvnw -Pmutation verify makes these changes with PIT, and runs your tests on each.",
            "In a lab where you write only tests, it needs no Maven, and uses the mutants that grade you."
        },
        exitCodeList = {
            "0:shown",
            "2:wrong usage, or PIT has no results for your sources",
            "3:no test can run",
            "4:the grader itself failed"
        })
final class SurvivorsCommand extends Subcommand {

    private static final String REPORTS = "exercise/target/pit-reports/";

    @Parameters(
            paramLabel = "LAB",
            arity = "0..1",
            description = "Only this lab (default: each lab whose code your tests run).")
    private String named;

    @Override
    protected ExitStatus execute() {
        List<Lab> asked = named == null ? Labs.all() : List.of(Labs.of(named));
        List<Lab> testsOnly = asked.stream().filter(Lab::isTestsOnly).toList();
        boolean noLabUsesPit = asked.stream()
                .allMatch(
                        lab -> lab.isTestsOnly() || equipment.kit().project(lab).isPresent());
        if (noLabUsesPit && testsOnly.size() == 1) {
            return showForTestsOnlyLab(testsOnly.get(0));
        } else if (noLabUsesPit && !testsOnly.isEmpty()) {
            throw new UsageError(
                    "name one of the labs " + testsOnly + ", as in " + KitCommand.of("survivors", testsOnly.get(0)));
        } else if (noLabUsesPit) {
            throw new UsageError(
                    "this command does not work in your instructor's own project. To check your tests, run "
                            + KitCommand.of("grade-tests", asked.get(0)));
        }
        Path file = equipment.kit().root().resolve(REPORTS + "mutations.xml");
        if (Files.notExists(file)) {
            throw noResults(asked);
        }
        PitFile results = PitFile.read(file, pitCommand());
        List<Lab> tested = asked.stream()
                .filter(lab -> SurvivorsText.isTested(mutations(results, lab)))
                .toList();
        if (tested.isEmpty()) {
            throw noResults(asked);
        }
        tested.forEach(lab -> requireCurrent(lab, results));
        show(tested, results);
        tested.forEach(this::warnOfUngradedTests);
        return ExitStatus.OK;
    }

    private ExitStatus showForTestsOnlyLab(Lab lab) {
        List<String> all = LocalTestRun.publicMutants(lab).mutants().stream()
                .map(PublicMutants.Mutant::change)
                .toList();
        LocalTestRun tests;
        try (ProgressLine progress = terminal.progress("tests")) {
            tests = LocalTestRun.run(equipment, lab, LocalTestRun.SEED, progress);
        } catch (Ungradable why) {
            terminal.notice(LocalTestRun.notGraded(why));
            return ExitStatus.of(why.verdict(), false);
        }
        terminal.print(tests.warnings(terminal.paint()));
        List<String> survivors =
                all.stream().filter(mutant -> !tests.results().kills(mutant)).toList();
        survivors.forEach(change -> terminal.println("  " + terminal.paint().bad("survives") + ": " + change));
        terminal.println(lab + ": your tests kill " + (all.size() - survivors.size()) + " of " + all.size()
                + " mutants. The pass mark is " + lab.passMark() + " %");
        return ExitStatus.OK;
    }

    private void show(List<Lab> labs, PitFile results) {
        SurvivorsText text = new SurvivorsText(equipment.kit().root(), terminal.paint());
        labs.forEach(lab -> terminal.print("\n" + text.of(lab.id(), mutations(results, lab))));
        if (labs.stream().anyMatch(lab -> SurvivorsText.hasSurvivors(mutations(results, lab)))) {
            terminal.println(
                    "\nFor each survivor, write a test that fails with that change. Some changes break no rule:");
            terminal.println("no correct test can notice those.");
        }
        terminal.println("The whole source with all changes: " + REPORTS + "index.html");
    }

    /** PIT runs tests that would not be graded, so its results may promise too much. */
    private void warnOfUngradedTests(Lab lab) {
        if (Files.isDirectory(equipment.kit().ownTests(lab))) {
            String warnings;
            try (ProgressLine progress = terminal.progress("tests")) {
                warnings = LocalTestRun.warnings(equipment, lab, progress, terminal.paint());
            }
            terminal.print(warnings.isEmpty() ? "" : "\nUnder your instructor's rules, in " + lab + ":\n" + warnings);
        }
    }

    private static List<PitFile.Entry> mutations(PitFile results, Lab lab) {
        return results.in(SubjectPackage.ofLearners(lab));
    }

    private String pitCommand() {
        return Files.exists(equipment.kit().root().resolve(KitFolder.POM_BESIDE_PROJECT))
                ? KitCommand.MAVEN_WRAPPER.line("-f", KitFolder.POM_BESIDE_PROJECT, "-Pmutation", "verify")
                : KitCommand.MAVEN_WRAPPER.line("-Pmutation", "verify");
    }

    private UsageError noResults(List<Lab> asked) {
        String lab = asked.size() == 1 ? asked.get(0).id() : "LAB";
        return new UsageError("PIT has not run any test of your class: put tests into"
                + " exercise/src/test/java/gossipkit/exercise/" + lab + ", and run " + pitCommand()
                + (equipment.kit().isLearners() ? "" : " in a kit from " + KitCommand.of("handout"))
                + ". exercise/" + lab + "/README.md ends with an example");
    }

    /** After an edit, the results would point to the wrong lines. */
    private void requireCurrent(Lab lab, PitFile results) {
        for (Path folder :
                List.of(equipment.kit().exercise(lab), equipment.kit().ownTests(lab))) {
            try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                for (Path source : files.filter(one -> one.toString().endsWith(".java"))
                        .sorted()
                        .toList()) {
                    if (Files.getLastModifiedTime(source).compareTo(results.written()) > 0) {
                        throw new UsageError(
                                source.getFileName() + " has changed since PIT ran: run " + pitCommand() + " again");
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                throw new UsageError("cannot read " + folder + ": " + e.getMessage(), e);
            }
        }
    }
}
