package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.guard.ReferenceGuard;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.report.MatrixJson;
import gossipkit.grading.mutation.report.MatrixText;
import gossipkit.grading.mutation.report.MutationPhrases;
import gossipkit.grading.mutation.report.VerdictText;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code kit mutants}. */
@Command(
        name = "mutants",
        description = {
            "Run all checks on each mutant: " + MutationPhrases.MUTANT + ".",
            "Or, with --new or --refresh, write mutants: see grading/docs/WRITE-A-CHECK.md."
        },
        exitCodeList = {
            "0:each mutant is killed by the task that it declares, and the reference passes",
            "1:a mutant survives that task or does not compile, or the reference fails;"
                    + " with --refresh, a diff no longer fits",
            "2:wrong usage",
            "4:the grader itself failed"
        })
final class MutantsCommand extends Subcommand {

    @Option(
            names = "--only",
            paramLabel = "ID",
            split = ",",
            description = "Only these mutants: print their points, their verdicts and the checks that kill them.")
    private List<String> only = List.of();

    @Mixin
    private Options.WhichLab lab;

    @Mixin
    private InstructorOptions.Seeds seeds;

    @Option(names = "--out", paramLabel = "DIR", description = "Write mutants.json and mutants.txt there.")
    private Path out;

    @Option(names = "--json", description = "Print only mutants.json.")
    private boolean json;

    @Option(
            names = "--new",
            paramLabel = "ID",
            description = "Start a new mutant in mutants/drafts/ID. Run it again to write its diff.")
    private String newId;

    @Option(
            names = "--refresh",
            description = "Update all diffs after a change of the reference, and add new mutants to kills.txt.")
    private boolean refresh;

    @Option(
            names = "--record",
            description = "Update mutants/failures, which saves kit batch and kit report from grading the mutants.")
    private boolean record;

    @Override
    protected ExitStatus execute() {
        seeds.requireOne();
        if (record) {
            return record();
        }
        if ((newId != null || refresh) && ActiveCourse.folder().isEmpty()) {
            equipment.kit().requireCheckout(refresh ? "mutants --refresh" : "mutants --new");
        }
        if (newId != null) {
            return desk(lab.whole()).openOrWrite(newId);
        }
        List<KnownMutant> mutants = chosen(equipment.mutants().get());
        Optional<RecordedFolder> folder = Optional.ofNullable(out).map(any -> openFolder(mutants));
        boolean asDeclared = true;
        for (Lab one : lab.allWhole()) {
            List<KnownMutant> ofLab = KnownMutants.of(one, mutants);
            if (refresh && !Files.isDirectory(equipment.kit().diffs(one))) {
                if (lab.allWhole().size() == 1) {
                    terminal.println("your course has no diffs of " + one + " to refresh");
                }
                continue;
            }
            if (refresh) {
                asDeclared &= refresh(one, equipment.mutants().get()) == ExitStatus.OK;
            } else if (!ofLab.isEmpty()) {
                KillMatrix matrix = run(one, ofLab);
                folder.ifPresent(files -> write(files, one, matrix));
                show(matrix);
                asDeclared &= matrix.isAsDeclared();
            }
        }
        return asDeclared ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private ExitStatus record() {
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!List.of("--record", "--lab", "--debug").contains(option.longestName())) {
                throw new UsageError(option.longestName() + " does not work with --record: leave it out");
            }
        }
        if (ActiveCourse.folder().isEmpty()) {
            equipment.kit().requireCheckout("mutants --record");
        } else if (!lab.allWhole().stream().map(Lab::id).allMatch(ActiveCourse::owns)) {
            throw new UsageError("with a course, --record is only for its own labs: name one with --lab");
        }
        List<Lab> labs =
                lab.allWhole().stream().flatMap(Lab::withEachSetOfChecks).toList();
        if (ActiveCourse.folder().isEmpty()) {
            // A batch trusts the reference of a kit's lab that matches its record.
            Seed seed = Seed.of(FailureRecord.SEED);
            labs.forEach(one -> new ReferenceGuard(equipment, terminal, one, seed).require(true));
        }
        labs.forEach(this::record);
        return ExitStatus.OK;
    }

    private void record(Lab one) {
        List<KnownMutant> all = KnownMutants.of(one, equipment.mutants().get());
        List<KnownMutant> mutants = one.marking() == Marking.PAGE ? KnownMutants.ofBase(all) : all;
        Path file = equipment.kit().failures(one);
        int graded;
        try (ProgressLine progress = terminal.progress("mutants of " + one)) {
            graded = new FailureRecord(file, seeds.explainedRun(equipment, one)).update(mutants, progress);
        }
        terminal.println("mutants/failures/" + file.getFileName() + ": " + (mutants.size() - graded) + " unchanged, "
                + graded + " graded");
    }

    private RecordedFolder openFolder(List<KnownMutant> mutants) {
        HandoutGuard.requireOutside(out);
        RecordedFolder folder = new RecordedFolder(OutputFolder.ownerOnly(out).path(), backups);
        lab.allWhole().stream()
                .filter(one -> !KnownMutants.of(one, mutants).isEmpty())
                .map(MutantsCommand::fileName)
                .forEach(name ->
                        EarlierOutput.claim(folder, List.of(name + ".json"), List.of(name + ".json", name + ".txt")));
        return folder;
    }

    /** The files of the flagship have no lab in their names. */
    private static String fileName(Lab one) {
        return one.equals(Labs.flagship()) ? "mutants" : "mutants-" + one;
    }

    private static void write(RecordedFolder files, Lab one, KillMatrix matrix) {
        String name = fileName(one);
        files.write(name + ".json", MatrixJson.of(matrix));
        files.write(name + ".txt", MatrixText.of(matrix, Paint.PLAIN));
    }

    private MutantDesk desk(Lab one) {
        return new MutantDesk(terminal.out(), equipment.kit(), one);
    }

    private ExitStatus refresh(Lab one, List<KnownMutant> mutants) {
        try (ProgressLine progress = terminal.progress("new mutants")) {
            return desk(one).refresh(mutants, seeds.run(equipment, one), progress);
        }
    }

    private List<KnownMutant> chosen(List<KnownMutant> all) {
        List<String> ids = all.stream().map(KnownMutant::id).toList();
        only.stream().filter(id -> !ids.contains(id)).findFirst().ifPresent(id -> {
            throw equipment.subjects().mutants().noSuchMutant(id, ids);
        });
        return all.stream()
                .filter(mutant -> only.isEmpty() || only.contains(mutant.id()))
                .toList();
    }

    private KillMatrix run(Lab one, List<KnownMutant> mutants) {
        try (ProgressLine progress = terminal.progress("mutants")) {
            return seeds.run(equipment, one).run(mutants, progress);
        }
    }

    private void show(KillMatrix matrix) {
        Paint paint = terminal.paint();
        if (json) {
            terminal.print(MatrixJson.of(matrix));
        } else {
            terminal.print(
                    only.isEmpty() || !matrix.hasScore()
                            ? MatrixText.of(matrix, paint)
                            : VerdictText.of(matrix, explain(matrix), paint));
        }
    }

    private List<ExplainedMutant> explain(KillMatrix matrix) {
        MutantRun run = seeds.run(equipment, matrix.reference().lab());
        List<ExplainedMutant> explained = new ArrayList<>();
        try (ProgressLine progress = terminal.progress("verdicts")) {
            for (MutantResult result : matrix.mutants()) {
                explained.add(new ExplainedMutant(result, run.verdict(result)));
                progress.ended(explained.size(), matrix.mutants().size());
            }
        }
        return explained;
    }
}
