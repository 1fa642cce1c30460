package gossipkit.grading.importer;

import static gossipkit.grading.importer.ImportSummary.note;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Writes the part of the output of {@code lab import --update} that lists the changed files, checks and marking.
 *
 * @param explained the ids of the tests for which the summary already says why they do not count
 */
record LabChanges(EarlierLab earlier, LabDraft draft, CheckCatalogue checks, Set<String> explained) {

    /** Compares the earlier lab with the one in {@code updated}, and names the backup. */
    String text(Path updated, Path backup) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String folder : List.of("project/", "starter/", "lib/", "offered/")) {
            addChangedFiles(
                    folder,
                    CodeSources.contents(updated, path -> path.startsWith(folder) && !path.contains("/.")),
                    lines);
        }
        addChangedChecks(lines);
        GeneratedMutants.onlyIn(earlier.root(), updated).forEach(mutant -> lines.add(note("Removed mutant", mutant)));
        GeneratedMutants.onlyIn(updated, earlier.root()).forEach(mutant -> lines.add(note("New mutant", mutant)));
        String before = earlier.card().texts("passMark").get(0);
        String now = draft.yaml().card().texts("passMark").get(0);
        if (!now.equals(before)) {
            lines.add(note("New pass mark", now + " instead of " + before));
        }
        earlier.leftOut().stream()
                .filter(id -> !explained.contains(id) && checks.check(id).isEmpty())
                .forEach(id -> lines.add(note(
                        "Still left out", id + ". To count it, delete it from leftOut in lab.yaml, and update again")));
        draft.roles()
                .stillGiven()
                .forEach(file -> lines.add(note(
                        "Still given",
                        file.path() + " is tested, but was given so far. --class makes learners write it")));
        draft.roles()
                .hints()
                .overruled()
                .forEach(test -> lines.add(
                        note("Still visible", test + " looks hidden, but was visible so far. --hidden hides it")));
        if (earlier.ownFiles().keySet().stream().anyMatch(path -> path.endsWith(".diff"))) {
            lines.add(note(
                    "Your mutants",
                    "kept. If the reference has changed, run "
                            + KitCommand.of(
                                    "mutants",
                                    "--refresh",
                                    "--lab",
                                    checks.lab().id())));
        }
        lines.add(note("Earlier version", backup.toString()));
        return String.join("", lines);
    }

    private void addChangedFiles(String folder, SortedMap<String, byte[]> now, List<String> lines) throws IOException {
        SortedMap<String, byte[]> before = earlier.files(folder);
        now.forEach((path, content) -> {
            byte[] old = before.remove(path.substring(folder.length()));
            if (!Arrays.equals(old, content)) {
                lines.add(note(old == null ? "New file" : "Changed file", path));
            }
        });
        before.keySet().forEach(path -> lines.add(note("Removed file", folder + path)));
    }

    private void addChangedChecks(List<String> lines) {
        for (CheckInfo check : draft.tasks().stream()
                .flatMap(task -> task.among(checks.checks()).stream())
                .toList()) {
            double points = PointShares.of(check, checks);
            if (!earlier.checks().contains(check.id())) {
                lines.add(note(
                        "New check",
                        check.id()
                                + (points == 0
                                        ? " earns nothing until you give it a weight in lab.yaml"
                                        : " earns " + ImportSummary.number(points) + " points")));
            }
        }
        earlier.checks().stream()
                .filter(id -> checks.check(id).isEmpty())
                .forEach(
                        id -> lines.add(note("Removed check", id + ". The other checks of its task share its points")));
    }
}
