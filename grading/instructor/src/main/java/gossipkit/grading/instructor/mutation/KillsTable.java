package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code mutants/kills.txt}: how many of the kit's checks kill each mutant.
 *
 * @param remarks the lines before the first mutant
 * @param checks how many kill it, by the mutant's id
 */
public record KillsTable(List<String> remarks, Map<String, Integer> checks) {

    /** In place of the number: no test can kill that mutant, so tests are not graded by it. */
    public static final int LEFT_OUT = 0;

    /**
     * Reads the table.
     *
     * @throws GraderFault if it cannot be read
     */
    public static KillsTable read(Path file) {
        try {
            List<String> remarks = new ArrayList<>();
            Map<String, Integer> checks = new TreeMap<>();
            for (String line : TextFile.contentOf(file).lines().toList()) {
                if (line.isBlank() || line.startsWith("#")) {
                    remarks.add(line);
                } else {
                    String[] column = line.split(" ");
                    checks.put(column[0], Integer.valueOf(column[1]));
                }
            }
            return new KillsTable(remarks, checks);
        } catch (IOException | RuntimeException e) {
            throw new GraderFault("cannot read " + file.getFileName() + ": " + e, e);
        }
    }

    /**
     * What was done, a line for each mutant.
     *
     * @param changes lines that came or went
     * @param refused mutants that no check kills, and so have no line
     */
    public record Refresh(List<String> changes, List<String> refused) {}

    /**
     * The mutants that lack their line. Mutants of the bonus have none, and neither have those of a lab without any
     * number in the table: they are all worth the same.
     */
    public List<KnownMutant> missing(List<KnownMutant> mutants) {
        Set<Lab> weighted = mutants.stream()
                .filter(mutant -> checks.getOrDefault(mutant.id(), LEFT_OUT) != LEFT_OUT)
                .map(KnownMutant::lab)
                .collect(Collectors.toSet());
        return KnownMutants.ofBase(mutants).stream()
                .filter(mutant -> weighted.contains(mutant.lab()))
                .filter(mutant -> !checks.containsKey(mutant.id()))
                .toList();
    }

    /**
     * Gives each new mutant its line, and removes the lines of deleted mutants. The other lines stay as they are: what
     * a learner's test is worth must not move because a check was added.
     *
     * @param file the table
     * @param catalogue all mutants that there are, of whatever lab
     * @param run finds out what kills the new ones
     * @param progress told about each that is done
     */
    public static Refresh refresh(Path file, List<KnownMutant> catalogue, MutantRun run, Progress progress) {
        List<KnownMutant> mutants = KnownMutants.ofBase(catalogue);
        KillsTable old = read(file);
        Map<String, Integer> checks = new TreeMap<>(old.checks());
        Refresh result = new Refresh(new ArrayList<>(), new ArrayList<>());
        checks.keySet().retainAll(mutants.stream().map(KnownMutant::id).toList());
        old.checks().keySet().stream()
                .filter(id -> !checks.containsKey(id))
                .forEach(id -> result.changes().add("- " + id));
        for (MutantResult mutant : run.results(old.missing(mutants), progress)) {
            String id = mutant.mutant().id();
            if (mutant.status() == MutantResult.Status.KILLED) {
                checks.put(id, mutant.killedBy().size());
                result.changes().add("+ " + id + " " + mutant.killedBy().size());
            } else {
                result.refused().add(id + " " + mutant.status());
            }
        }
        if (!checks.equals(old.checks())) {
            OutputFolder.writeFile(file, new KillsTable(old.remarks(), checks).text());
        }
        return result;
    }

    /** As it stands in the file. */
    private String text() {
        StringBuilder text = new StringBuilder();
        remarks.forEach(line -> text.append(line).append('\n'));
        checks.forEach(
                (id, number) -> text.append(id).append(' ').append(number).append('\n'));
        return text.toString();
    }
}
