package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code mutants/kills.txt}: how many of the kit's checks kill each mutant.
 *
 * @param remarks the lines before the first mutant
 * @param checks how many kill it, by the mutant's id
 */
public record KillsTable(List<String> remarks, Map<String, Integer> checks) {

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

    /** As it stands in the file. */
    public String text() {
        StringBuilder text = new StringBuilder();
        remarks.forEach(line -> text.append(line).append('\n'));
        checks.forEach(
                (id, number) -> text.append(id).append(' ').append(number).append('\n'));
        return text.toString();
    }
}
