package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.importer.suggest.ComparedSubmissions;
import gossipkit.grading.instructor.review.LabStandard;
import gossipkit.grading.mutation.CourseMarking;
import gossipkit.grading.mutation.ExclusionProblem;
import gossipkit.grading.mutation.PitLookup;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.SuggestedTests;
import gossipkit.grading.mutation.report.InstructorFolder;
import gossipkit.grading.mutation.report.InstructorReport;
import gossipkit.grading.mutation.report.LabAnalysis;
import gossipkit.grading.mutation.report.MaximumDrop;
import gossipkit.grading.mutation.report.MinimumScore;
import gossipkit.grading.mutation.report.MutationPhrases;
import gossipkit.grading.mutation.report.Reruns;
import gossipkit.grading.mutation.report.SourceRepository;
import gossipkit.grading.mutation.report.VerdictText;
import gossipkit.grading.mutation.report.WrittenScore;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kit report}. */
@Command(
        name = "report",
        description = {
            "Report how good the checks of each lab are: which check catches which mutant, what survives and why.",
            "A lab that has not changed is not graded or mutated again."
        },
        exitCodeList = {
            "0:written",
            "1:written, but a lab does not reach --min-score or exceeds --max-drop, its reference fails a check,"
                    + " a mutant does not compile, or an exclusion is wrong",
            "2:wrong usage",
            "4:the grader itself failed"
        })
final class ReportCommand extends Subcommand {

    private static final String OUT_OF_SUGGEST = "report";
    private static final int CHANGES_SHOWN_MAX = 10;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for the report (default with --suggest: " + OUT_OF_SUGGEST
                    + "). If it has an older report, the new one lists the changes.")
    private Path out;

    @Option(names = "--lab", paramLabel = "LAB", split = ",", description = "Only these labs (default: all).")
    private List<String> labNames = List.of();

    @Mixin
    private InstructorOptions.Seeds seeds;

    @Option(
            names = "--with-pit",
            description =
                    "First run PIT, a tool that generates mutants, on each reference and correct variant that has no current results.")
    private boolean withPit;

    @Option(
            names = "--pit",
            paramLabel = "FILE",
            description = "PIT's mutations.xml for the references of any labs; can be repeated (default: the results of"
                    + " the last --with-pit or mvn -Pmutation verify).")
    private List<Path> pitFiles = List.of();

    @Option(
            names = "--min-score",
            paramLabel = "P",
            description = "End with exit code 1 if a lab's mutation score is below P percent, if PIT has not run on its"
                    + " reference, or if results are stale. Excluded mutants do not count.")
    private BigDecimal minScore;

    @Option(
            names = "--max-drop",
            paramLabel = "P",
            description =
                    "End with exit code 1 if a score is more than P percentage points below its baseline, has none,"
                            + " or is now stale or missing. The baseline is the course's " + CourseFolder.BASELINE
                            + ", or else"
                            + " the last report in --out.")
    private BigDecimal maxDrop;

    @Mixin
    private SuggestOptions suggest;

    @Override
    protected ExitStatus execute() {
        // Whatever is wrong with an option or a file is said before anybody has to wait.
        if (out == null && !suggest.isGiven()) {
            throw new UsageError("name the folder for the report with --out DIR");
        }
        out = out == null ? Path.of(OUT_OF_SUGGEST) : out;
        seeds.requireOne();
        Optional<MinimumScore> minimum = Optional.ofNullable(minScore)
                .map(percent -> new MinimumScore(
                        percent, lab -> LabStandard.of(lab).unlessOptional(lab).isPresent()));
        Optional<MaximumDrop> drop = Optional.ofNullable(maxDrop).map(MaximumDrop::new);
        List<Lab> labs = labs();
        suggest.requireFit(labs, out);
        KitFolder kit = equipment.kit();
        List<KnownMutant> mutants = new KnownMutants(kit).list();
        PitLookup pit = new PitLookup(kit, pitFiles, terminal.err()::println);
        HandoutGuard.requireOutside(out);
        InstructorFolder folder = new InstructorFolder(out, backups);
        folder.requireOwnFiles(labs, suggest.isGiven());
        ComparedSubmissions cohort;
        try (ProgressLine progress = terminal.progress("grading submissions")) {
            cohort = suggest.cohort(labs, equipment, out, seeds.first(), progress, terminal::notice);
        }

        folder.begin(labs);
        List<CheckCatalogue> mutated =
                labs.stream().filter(this::isMutated).map(equipment.checks()).toList();
        ReportStages stages = new ReportStages(terminal, folder, page(labs.size()), pit, mutated);
        List<LabAnalysis> analyses =
                labs.stream().map(lab -> analysis(lab, mutants)).toList();
        List<InstructorReport> reports = new ArrayList<>();
        for (InstructorReport report : folder.compared(stages.run(analyses))) {
            show(report, folder, stages);
            reports.add(suggest.isGiven() && report.matrix().hasScore() ? withSuggestions(report, cohort) : report);
        }
        List<String> drops = drop.stream()
                .flatMap(limit -> reports.stream().flatMap(report -> limit.failures(report, folder).stream()))
                .toList();
        List<String> shortfalls = minimum.stream()
                .flatMap(score -> reports.stream().flatMap(report -> score.shortfalls(report).stream()))
                .toList();
        boolean dropped = !drops.isEmpty();
        List<String> failedGuards = new ArrayList<>();
        if (!shortfalls.isEmpty()) {
            failedGuards.add("--min-score is not reached:\n  " + String.join("\n  ", shortfalls));
        }
        if (dropped) {
            failedGuards.add("--max-drop is exceeded, or lacks a baseline:\n  " + String.join("\n  ", drops)
                    + MaximumDrop.remedy(drops));
        }
        folder.writeForJob(reports, failedGuards, SourceRepository.find(kit));
        if (dropped) {
            folder.writeWithoutHistory(reports);
        } else {
            folder.write(reports);
        }
        showEnd(reports, shortfalls);
        if (drop.isPresent() && !dropped) {
            terminal.println("--max-drop is not exceeded.");
        }
        failedGuards.forEach(terminal::println);
        boolean refuted = reports.stream()
                .flatMap(report -> report.pit().problems().stream())
                .anyMatch(ExclusionProblem::isError);
        boolean faulty =
                reports.stream().anyMatch(report -> !report.matrix().errors().isEmpty());
        return failedGuards.isEmpty() && !refuted && !faulty ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private List<Lab> labs() {
        List<Lab> named = labNames.stream().map(Labs::whole).toList();
        return Labs.allWhole().stream()
                .filter(lab -> named.isEmpty() || named.contains(lab))
                .toList();
    }

    private LabAnalysis analysis(Lab lab, List<KnownMutant> mutants) {
        KitFolder kit = equipment.kit();
        LabAnalysis analysis = new LabAnalysis(
                kit,
                PitTarget.reference(lab, kit).sources(),
                KnownMutants.of(lab, mutants),
                seeds.explainedRun(equipment, lab));
        CourseMarking.of(Labs.of(lab.id()))
                .ifPresent(marking -> analysis.add(marking, one -> seeds.explainedRun(equipment, one)));
        return analysis;
    }

    private boolean isMutated(Lab lab) {
        return withPit || suggest.appliesTo(lab);
    }

    private Path page(int labs) {
        return out.resolve(labs == 1 ? "report.html" : InstructorFolder.INDEX);
    }

    private InstructorReport withSuggestions(InstructorReport report, ComparedSubmissions cohort) {
        if (!suggest.appliesTo(report.lab())) {
            terminal.println(
                    "  no suggested tests: the checks of this lab are generated already. --suggest is for imported labs");
            return report;
        }
        SuggestedTests tests;
        try (ProgressLine progress = terminal.progress("suggested tests")) {
            tests = SuggestedTests.search(
                    equipment.checks().apply(report.lab()), report.pit(), cohort, seeds.first(), progress::show);
        }
        tests.summary().forEach((label, value) -> terminal.println("  " + label + ": " + value));
        return report.with(tests);
    }

    private void show(InstructorReport report, InstructorFolder folder, ReportStages stages) {
        terminal.println(report.lab());
        if (!report.matrix().hasScore()) {
            report.matrix().errors().forEach(error -> terminal.println("  " + error + "\n"));
            return;
        }
        Stream.of(
                        folder.describe(new WrittenScore(report.matrix())),
                        report.pit().referenceLines(),
                        report.pit().variantLines(),
                        changes(report))
                .filter(lines -> !lines.isEmpty())
                .map(lines -> stages.withoutShown(report.lab(), lines))
                .forEach(lines -> terminal.println("  " + String.join("\n    ", lines)));
        report.pit().problems().forEach(problem -> terminal.println("  " + problem));
        terminal.println("");
        if (!report.classics().isEmpty()) {
            terminal.println(VerdictText.table(report.classics()));
        }
        report.origins().forEach((label, origin) -> terminal.println("  " + label + ": " + origin));
        Reruns.onTerminal(report, out)
                .forEach(rerun -> terminal.println("  " + rerun.purpose() + ": " + rerun.command()));
        terminal.println("");
    }

    private static List<String> changes(InstructorReport report) {
        List<String> lines = new ArrayList<>();
        report.changes().ifPresent(changes -> {
            lines.add(report.changesText() + " since the last report");
            changes.stream().limit(CHANGES_SHOWN_MAX).forEach(lines::add);
            if (changes.size() > CHANGES_SHOWN_MAX) {
                lines.add("and " + (changes.size() - CHANGES_SHOWN_MAX) + " more, on the page");
            }
        });
        return lines;
    }

    private void showEnd(List<InstructorReport> reports, List<String> shortfalls) {
        InstructorReport.headline(reports).forEach(terminal::println);
        if (reports.stream().anyMatch(report -> report.pit().isStale())) {
            terminal.println("stale: " + MutationPhrases.STALE + ".");
        }
        if (reports.stream().anyMatch(InstructorReport::lacksPit)) {
            terminal.println("To run PIT, add --with-pit.");
        }
        Labs.settings().terms().course().ifPresent(name -> terminal.println("course: " + name));
        terminal.println("report: " + page(reports.size()));
        for (InstructorReport report : reports) {
            Path folder = (reports.size() == 1 ? out : out.resolve(report.lab().id())).resolve(SuggestedTests.FOLDER);
            report.suggested()
                    .ifPresent(tests -> tests.found()
                            .files()
                            .keySet()
                            .forEach(file -> terminal.println("tests to review: " + folder.resolve(file))));
        }
        if (minScore != null) {
            if (shortfalls.isEmpty()) {
                terminal.println("--min-score is reached.");
            }
            if (reports.stream().anyMatch(report -> !report.pit().unmutated().isEmpty())) {
                terminal.println("The score says nothing about the methods that are listed above with \"no mutant\".");
            }
        }
    }
}
