package gossipkit.grading.mutation;

import gossipkit.grading.core.analysis.MutationAnalysis;
import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.importer.MutatedLine;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.pitest.mutationtest.DetectionStatus;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * A mutation that PIT tried.
 *
 * @param file the source file's name
 * @param line its number, from 1
 * @param source the line itself, without indentation
 * @param method {@code Class.method}
 * @param mutator PIT's name for what it did, such as {@code MathMutator}
 * @param place its number among the mutations of that mutator in its line, from 1; 0 if it is the only one
 * @param description what it did, in PIT's words
 * @param status PIT's word for what came of it, such as {@code KILLED}
 * @param killedBy the id of the first check that noticed; in a result from a file, maybe those of others too
 * @param exclusion why no check noticed; empty if one did, or if that is open.
 * @param witness how a survivor compares with its original; empty if the result is from a file
 * @param coveredBy the ids of the checks that reach a survivor, or any mutant of an imported lab; empty if none does, or if they are unknown
 * @param outcomes of the checks that have run on it to their end, for the score under a marking
 */
public record PitMutation(
        String file,
        int line,
        String source,
        String method,
        String mutator,
        int place,
        String description,
        String status,
        List<String> killedBy,
        Optional<Exclusion> exclusion,
        Optional<Witness> witness,
        List<String> coveredBy,
        MutantFailures outcomes)
        implements MutatedLine.Mutant {

    static final String NO_COVERAGE = "NO_COVERAGE";

    /** The status of {@link UnchangedMutants}. */
    private static final String UNCHANGED = "UNCHANGED";

    /** The status of a mutant that concerns only tasks that a course drops. */
    static final String LEFT_OUT = MutantResult.Status.LEFT_OUT.name();

    private static final List<String> UNNOTICED = List.of("SURVIVED", NO_COVERAGE);

    /** One from PIT's own report, which comes without class files. */
    public static PitMutation of(MutationDetails details, SortedMap<String, String> sources) {
        // PIT's name lacks the folder of a sub-package.
        String path = details.getClassName().getPackage().asInternalName() + "/" + details.getFilename();
        String file = sources.keySet().stream()
                .filter(name -> path.endsWith("/" + name))
                .max(Comparator.comparingInt(String::length))
                .orElse(details.getFilename());
        return of(details, file, sources);
    }

    /** One that is not tried yet, in that file of the sources. */
    public static PitMutation of(MutationDetails details, String file, SortedMap<String, String> sources) {
        int line = details.getLineNumber();
        String mutator = details.getMutator();
        String source = line < 1
                ? ""
                : sources.getOrDefault(file, "")
                        .lines()
                        .skip(line - 1L)
                        .findFirst()
                        .orElse("");
        return new PitMutation(
                file,
                line,
                source.strip(),
                file.replace(".java", ".") + details.getMethod(),
                ClassFiles.simpleName(mutator),
                0,
                details.getDescription(),
                "NOT_STARTED",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                MutantFailures.NONE);
    }

    public PitMutation with(MutationAnalysis.Fate fate) {
        return switch (fate) {
            case MutationAnalysis.Killed killed -> {
                String how = killed.outcome() == Outcome.TIMED_OUT ? "TIMED_OUT" : "KILLED";
                yield with(how, List.of(killed.check().id()), Optional.empty());
            }
            case MutationAnalysis.Survived survived -> {
                String how = survived.reachedBy().isEmpty() ? NO_COVERAGE : "SURVIVED";
                yield with(how, List.of(), Optional.of(survived.witness()), survived.reachedBy(), outcomes);
            }
        };
    }

    PitMutation withResultOf(PitMutation other) {
        return with(other.status, other.killedBy, other.witness, other.coveredBy, other.outcomes);
    }

    PitMutation plus(MutantFailures found) {
        return with(status, killedBy, witness, coveredBy, outcomes.plus(found));
    }

    PitMutation reachedBy(List<String> checks) {
        return with(status, killedBy, witness, checks, outcomes);
    }

    public PitMutation with(String result, List<String> killers, Optional<Witness> evidence) {
        return with(result, killers, evidence, coveredBy, outcomes);
    }

    private PitMutation with(
            String result, List<String> killers, Optional<Witness> run, List<String> reach, MutantFailures all) {
        return new PitMutation(
                file, line, source, method, mutator, place, description, result, killers, exclusion, run, reach, all);
    }

    PitMutation asUnchanged() {
        return with(UNCHANGED, List.of(), Optional.empty());
    }

    boolean isUnchanged() {
        return status.equals(UNCHANGED);
    }

    public boolean isLeftOut() {
        return status.equals(LEFT_OUT);
    }

    public boolean isKilled() {
        return !isUnchanged() && !isLeftOut() && DetectionStatus.valueOf(status).isDetected();
    }

    /** Whether no check noticed, or none that costs anything in the course. */
    public boolean survived() {
        return UNNOTICED.contains(status);
    }

    /** Whether it may be a gap in the checks: no check noticed, and it has no valid exclusion. */
    public boolean isOpen() {
        return survived() && exclusion.isEmpty();
    }

    /** Whether the score without excluded mutants leaves it out. */
    public boolean leavesDenominator() {
        return exclusion.filter(one -> one.kind().leavesDenominator()).isPresent();
    }

    /** Whether a run was found in which it answers differently from its original. */
    boolean hasWitness() {
        return witness.flatMap(Witness::run).isPresent();
    }

    PitMutation at(int number, Optional<Exclusion> found) {
        return new PitMutation(
                file,
                line,
                source,
                method,
                mutator,
                number,
                description,
                status,
                killedBy,
                found,
                witness,
                coveredBy,
                outcomes);
    }

    boolean isSameChange(PitMutation other) {
        return line == other.line && entry().equals(other.entry());
    }

    /** Its name by what stays when lines move. Those of one mutator in one line share it. */
    public String key() {
        return entry(0);
    }

    /** The line that names it alone in a file of exclusions. */
    public String entry() {
        return entry(place);
    }

    private String entry(int number) {
        return method + " | " + mutator + (number == 0 ? "" : " #" + number) + " | " + source;
    }
}
