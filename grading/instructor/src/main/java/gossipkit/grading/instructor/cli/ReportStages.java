package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitLookup;
import gossipkit.grading.mutation.report.EarlyPage;
import gossipkit.grading.mutation.report.InstructorFolder;
import gossipkit.grading.mutation.report.InstructorReport;
import gossipkit.grading.mutation.report.LabAnalysis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the stages of {@code kit report} in the order in which an instructor wants the results: the score of the written
 * mutants, PIT on the references, the kill matrices, and PIT on the variants. Before each long wait, it shows and
 * writes the results so far.
 *
 * @param mutated the checks of the labs on which PIT is to run
 * @param shown the lines of each lab that are on the screen already
 */
record ReportStages(
        Terminal terminal,
        InstructorFolder folder,
        Path page,
        PitLookup pit,
        List<CheckCatalogue> mutated,
        Map<Lab, Set<String>> shown) {

    ReportStages(Terminal terminal, InstructorFolder folder, Path page, PitLookup pit, List<CheckCatalogue> mutated) {
        this(terminal, folder, page, pit, mutated, new HashMap<>());
    }

    /** A score and its details, without the details that an earlier stage has shown. */
    List<String> withoutShown(Lab lab, List<String> lines) {
        List<String> rest = new ArrayList<>(lines);
        if (rest.size() > 1 && rest.subList(1, rest.size()).removeAll(shown.getOrDefault(lab, Set.of()))) {
            rest.add("for the details, see above");
        }
        return rest;
    }

    /** Returns the complete reports, for the caller to show and write. PIT skips a lab whose reference fails. */
    List<InstructorReport> run(List<LabAnalysis> labs) {
        Map<Lab, List<String>> earlyLines = new LinkedHashMap<>();
        for (LabAnalysis lab : labs) {
            try (ProgressLine progress = terminal.progress("mutants of " + lab.lab())) {
                earlyLines.put(lab.lab(), new ArrayList<>(folder.describe(lab.score(progress))));
            }
        }
        List<Lab> scored = labs.stream()
                .filter(LabAnalysis::hasScore)
                .map(LabAnalysis::lab)
                .toList();
        List<CheckCatalogue> withPassingReference =
                mutated.stream().filter(checks -> scored.contains(checks.lab())).toList();
        return new ReportStages(terminal, folder, page, pit, withPassingReference, shown)
                .runAfterScores(labs, earlyLines);
    }

    private List<InstructorReport> runAfterScores(List<LabAnalysis> labs, Map<Lab, List<String>> earlyLines) {
        boolean matrixFollows = !labs.stream().allMatch(LabAnalysis::isComplete);
        if (matrixFollows || !mutated.stream().allMatch(pit::hasReference)) {
            earlyLines.forEach(this::show);
            folder.writeEarly(new EarlyPage(earlyLines));
            announcePage("It is incomplete until this command ends.");
        }
        mutateReferences(earlyLines, matrixFollows);
        return mutateVariants(labs.stream().map(this::report).toList());
    }

    private void mutateReferences(Map<Lab, List<String>> earlyLines, boolean matrixFollows) {
        if (mutated.isEmpty()) {
            return;
        }
        try (ProgressLine progress = terminal.progress("PIT on references")) {
            pit.updateReferences(mutated, new PitProgress(progress));
        }
        for (CheckCatalogue checks : mutated) {
            PitFindings found = pit.find(checks).beforeVariants();
            if (matrixFollows || found.variantsPending()) {
                show(checks.lab(), found.referenceLines());
                earlyLines.get(checks.lab()).addAll(found.referenceLines());
            }
        }
        if (matrixFollows) {
            folder.writeEarly(new EarlyPage(earlyLines));
        }
    }

    private InstructorReport report(LabAnalysis lab) {
        PitFindings found = pit.find(lab.checks());
        try (ProgressLine progress = terminal.progress("kill matrix of " + lab.lab())) {
            return lab.report(mutatedChecks(lab.lab()).isPresent() ? found.beforeVariants() : found, progress);
        }
    }

    private List<InstructorReport> mutateVariants(List<InstructorReport> reports) {
        if (reports.stream().noneMatch(report -> report.pit().variantsPending())) {
            return reports;
        }
        folder.writePreliminary(reports);
        announcePage("PIT goes on with the variants.");
        try (ProgressLine progress = terminal.progress("PIT on variants")) {
            pit.updateVariants(mutated, new PitProgress(progress));
        }
        return reports.stream()
                .map(report ->
                        report.with(mutatedChecks(report.lab()).map(pit::find).orElse(report.pit())))
                .toList();
    }

    private Optional<CheckCatalogue> mutatedChecks(Lab lab) {
        return mutated.stream().filter(checks -> checks.lab().equals(lab)).findFirst();
    }

    private void show(Lab lab, List<String> lines) {
        shown.computeIfAbsent(lab, any -> new HashSet<>()).addAll(lines);
        terminal.println(lab + ", " + String.join("\n  ", lines));
        terminal.out().flush();
    }

    private void announcePage(String whatFollows) {
        terminal.println("You can open " + page + " now. " + whatFollows + "\n");
        terminal.out().flush();
    }
}
