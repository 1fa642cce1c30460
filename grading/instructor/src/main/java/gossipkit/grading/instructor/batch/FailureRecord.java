package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KnownMutant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file that says which checks each mutant of a lab fails with the default seed, so that a batch need not grade the
 * mutants. A line has a checksum over itself, the mutant's sources and the sources of the checks. If any of these has
 * changed, the line is not used.
 */
public final class FailureRecord {

    /** The seed that was used. */
    static final long SEED = 1;

    private static final int CHECKSUM_DIGITS = 12;
    private static final String HEADER = """
            # Each mutant, a checksum, and the checks that it fails with seed %d.
            # Written by "%s". A line whose checksum does not fit is not used.
            """;

    private final Path file;
    private final MutantChecks checks;
    private final List<CheckInfo> covered;
    private final String checksHash;
    private final SortedMap<String, String> lines = new TreeMap<>();

    /** Reads it, if it exists. */
    public FailureRecord(Path file, MutantChecks checks) {
        this.file = file;
        this.checks = checks;
        Sha256 hash =
                new Sha256().addPart(Fingerprint.ofChecks(checks.catalogue().lab(), false));
        this.covered =
                checks.catalogue().base().stream().filter(FailureRecord::covers).toList();
        covered.stream().map(CheckInfo::id).forEach(hash::addPart);
        this.checksHash = hash.hex();
        if (Files.exists(file)) {
            TextFile.read(file)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> lines.put(line.split(" ", 2)[0], line));
        }
    }

    /** The record is the same for all courses: it has none of their hidden checks. */
    static boolean covers(CheckInfo check) {
        return !check.hidden() || !ActiveCourse.has(check.type());
    }

    /** Those of the mutants that have no line, or an outdated one. */
    public List<KnownMutant> missing(List<KnownMutant> mutants) {
        return mutants.stream().filter(mutant -> failedBy(mutant).isEmpty()).toList();
    }

    /**
     * Grades the missing ones, and drops the lines of all but these mutants. If interrupted, the next call resumes.
     *
     * @return how many it has graded
     */
    public int update(List<KnownMutant> mutants, Progress progress) {
        if (lines.keySet().retainAll(mutants.stream().map(KnownMutant::id).toList())) {
            write();
        }
        List<KnownMutant> missing = missing(mutants);
        for (int done = 0; done < missing.size(); done++) {
            KnownMutant mutant = missing.get(done);
            List<String> failed = checks.failed(mutant, covered, SEED);
            lines.put(mutant.id(), line(mutant, failed));
            write();
            progress.ended(done + 1, missing.size());
        }
        return missing.size();
    }

    /** The ids of the checks that it fails, if its line is up to date. */
    Optional<List<String>> failedBy(KnownMutant mutant) {
        String line = lines.getOrDefault(mutant.id(), "");
        List<String> failed = Stream.of(line.split(" ")).skip(2).toList();
        return line.equals(line(mutant, failed)) ? Optional.of(failed) : Optional.empty();
    }

    private String line(KnownMutant mutant, List<String> failed) {
        Sha256 checksum = new Sha256().addPart(checksHash).addPart(checks.hash(mutant));
        failed.forEach(checksum::addPart);
        return Stream.concat(Stream.of(mutant.id(), checksum.hex().substring(0, CHECKSUM_DIGITS)), failed.stream())
                .collect(Collectors.joining(" "));
    }

    private void write() {
        String body = lines.values().stream().map(line -> line + "\n").collect(Collectors.joining());
        String command = KitCommand.IN_FILES.line(
                "mutants", "--record", "--lab", checks.catalogue().lab());
        OutputFolder.writeFile(file, HEADER.formatted(SEED, command) + body);
    }
}
