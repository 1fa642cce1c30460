package gossipkit.grading.replay;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Resource;
import java.util.List;
import java.util.Optional;

/**
 * A check that a release had, and that this kit lacks. {@code withdrawn-checks.tsv} lists them.
 *
 * @param successor the id of the check that tests the same rule
 */
public record WithdrawnCheck(String lab, String id, Optional<String> successor, String reason) {

    private static final String FILE = "withdrawn-checks.tsv";
    private static final String NO_SUCCESSOR = "-";
    private static final String RENAMED = "renamed";
    private static final int FIELDS = 4;

    public static List<WithdrawnCheck> all() {
        return Resource.text(WithdrawnCheck.class, FILE)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(WithdrawnCheck::parse)
                .toList();
    }

    private static WithdrawnCheck parse(String line) {
        String[] fields = line.replaceFirst("/", "\t").split("\t");
        if (fields.length != FIELDS) {
            throw new GraderFault(FILE + " needs LAB/ID, SUCCESSOR and REASON, separated by tabs: " + line);
        }
        Optional<String> successor = Optional.of(fields[2]).filter(id -> !id.equals(NO_SUCCESSOR));
        return new WithdrawnCheck(fields[0], fields[1], successor, fields[3]);
    }

    /** Whether the successor is the same check, so that it gives a token's arguments the same meaning. */
    boolean isRenamed() {
        return reason.equals(RENAMED);
    }
}
