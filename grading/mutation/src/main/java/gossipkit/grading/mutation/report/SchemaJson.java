package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.mutation.Exclusion;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitMutation;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.Survivor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code mutation-report.json}: all mutants in the sources of the reference and the variants, as the schema of
 * mutation-testing-elements has it (version 2). Dashboards of mutation tests read it.
 */
public final class SchemaJson {

    static final int HIGH = 100;
    static final int LOW = 80;

    private final InstructorReport report;

    /** The ids of the document's tests. */
    private final SequencedSet<String> checks = new LinkedHashSet<>();

    private SchemaJson(InstructorReport report) {
        this.report = report;
        report.matrix().checks().forEach(check -> checks.add(check.check()));
        // In a course, a guarantee may kill one of PIT's mutants and no written one.
        report.pit().all().stream()
                .flatMap(PitOutcome::mutations)
                .filter(PitMutation::isKilled)
                .flatMap(mutation -> mutation.killedBy().stream())
                .filter(check -> report.lab().guarantee(check).isPresent())
                .forEach(checks::add);
    }

    /** The whole document. */
    public static String of(InstructorReport report) {
        return JsonText.of(new SchemaJson(report).document());
    }

    private ObjectNode document() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schemaVersion", "2");
        root.putObject("thresholds").put("high", HIGH).put("low", LOW);
        root.putObject("framework")
                .put("name", "Gossip Kit")
                .put("version", report.matrix().reference().header().kit());
        ObjectNode files = root.putObject("files");
        report.sources().forEach((name, text) -> addReferenceFile(files, name, text));
        report.pit().variants().forEach(variant -> addVariant(files, variant));
        ArrayNode tests = root.putObject("testFiles").putObject("checks").putArray("tests");
        checks.forEach(check -> tests.addObject().put("id", check).put("name", check));
        if (!report.matrix().hasScore()) {
            root.putPOJO("referenceFails", report.matrix().referenceFails());
        }
        return root;
    }

    private void addReferenceFile(ObjectNode files, String name, String text) {
        ArrayNode mutants = addFile(files, name, text);
        List<String> lines = text.lines().toList();
        report.matrix().mutants().stream()
                .filter(result -> difference(result).file().equals(name))
                .forEach(result -> add(mutants, result, lines));
        addMutations(mutants, report.pit().reference(), name, name);
    }

    private void addVariant(ObjectNode files, PitOutcome variant) {
        variant.target()
                .map(PitTarget::sources)
                .ifPresent(sources -> sources.files().forEach((name, text) -> {
                    String path = "variants/" + sources.name() + "/" + name;
                    addMutations(addFile(files, path, text), variant, name, path);
                }));
    }

    private static ArrayNode addFile(ObjectNode files, String path, String text) {
        return files.putObject(path).put("language", "java").put("source", text).putArray("mutants");
    }

    private void addMutations(ArrayNode mutants, PitOutcome outcome, String name, String path) {
        outcome.mutations()
                .filter(mutation -> mutation.file().equals(name))
                .forEach(mutation -> add(mutants, outcome, mutation, path));
    }

    private Difference difference(MutantResult result) {
        return report.differences().get(result.mutant().id());
    }

    private void add(ArrayNode mutants, MutantResult result, List<String> lines) {
        Difference difference = difference(result);
        ObjectNode mutant = mutants.addObject();
        mutant.put("id", result.mutant().id());
        mutant.put("mutatorName", "known mutant " + result.mutant().id());
        mutant.put("description", result.mutant().title());
        mutant.put("replacement", difference.replacement());
        mutant.put("status", status(result));
        mutant.put("statusReason", result.mutant().wrong());
        locate(mutant, lines, difference.firstLine(), difference.lastLine());
        mutant.putPOJO("killedBy", result.killedBy());
    }

    private static String status(MutantResult result) {
        // An import keeps only killed mutants, so they must not raise the viewer's score.
        if (result.mutant().isGenerated()) {
            return "Ignored";
        }
        return switch (result.status()) {
            case KILLED -> "Killed";
            case SURVIVED -> "Survived";
            case LEFT_OUT -> "Ignored";
            case NOT_COMPILED -> "CompileError";
        };
    }

    private void add(ArrayNode mutants, PitOutcome outcome, PitMutation mutation, String path) {
        PitTarget target = outcome.target().orElseThrow();
        ObjectNode mutant = mutants.addObject();
        mutant.put("id", "pit-" + mutants.size() + "-" + path);
        mutant.put("mutatorName", mutation.mutator());
        mutant.put("description", mutation.description());
        mutant.put("status", mutation.leavesDenominator() || mutation.isLeftOut() ? "Ignored" : status(mutation));
        if (mutation.survived()) {
            Survivor survivor = new Survivor(target, mutation, outcome.results().orElseThrow(), Optional.empty());
            survivor.changedLine().ifPresent(line -> mutant.put("replacement", line));
            List<String> covering =
                    mutation.coveredBy().stream().filter(checks::contains).toList();
            if (!covering.isEmpty()) {
                mutant.putPOJO("coveredBy", covering);
            }
            mutant.put(
                    "statusReason",
                    mutation.exclusion().map(Exclusion::toString).orElseGet(survivor::evidenceWithAnswers));
        }
        List<String> lines =
                target.sources().files().get(mutation.file()).lines().toList();
        locate(mutant, lines, mutation.line(), mutation.line());
        mutant.putPOJO("killedBy", mutation.isKilled() ? mutation.killedBy() : List.of());
    }

    private static String status(PitMutation mutation) {
        return switch (mutation.status()) {
            case "TIMED_OUT" -> "Timeout";
            case "SURVIVED" -> "Survived";
            case "NO_COVERAGE" -> "NoCoverage";
            // The viewer's score would leave out an error, which PIT counts as a kill.
            default -> "Killed";
        };
    }

    private static void locate(ObjectNode mutant, List<String> lines, int first, int last) {
        String start = line(lines, first);
        ObjectNode location = mutant.putObject("location");
        location.putObject("start")
                .put("line", first)
                .put("column", start.length() - start.stripLeading().length() + 1);
        location.putObject("end")
                .put("line", last)
                .put("column", line(lines, last).length() + 1);
    }

    /** What is added at the end of a file stands below its last line. */
    private static String line(List<String> lines, int number) {
        return number <= lines.size() ? lines.get(number - 1) : "";
    }
}
