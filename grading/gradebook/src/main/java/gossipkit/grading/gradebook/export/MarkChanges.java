package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.gradebook.export.ScoreInputs.Input;
import gossipkit.grading.gradebook.ledger.Rule;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two batch runs for the instructor, and says whose mark or pass has changed, and why. */
public record MarkChanges(MarkRecord before, MarkRecord after) {

    /** A line for each learner, safe to print. */
    public List<String> lines() {
        Map<RecordedMark, RecordedMark> oldByNew = new IdentityHashMap<>();
        Set<RecordedMark> unpaired = new LinkedHashSet<>(before.marks());
        identities().forEach(identity -> pair(identity, oldByNew, unpaired));
        Map<String, Long> namesakes = countNames(after);
        Map<String, Long> earlierNamesakes = countNames(before);
        List<String> lines = new ArrayList<>();
        for (RecordedMark now : after.marks()) {
            RecordedMark old = oldByNew.get(now);
            if (old == null && now.hasMark()) {
                lines.add(label(now, namesakes) + ": no mark -> " + now.result() + "; new in this run");
            } else if (old != null && !old.result().equals(now.result())) {
                lines.add(label(now, namesakes) + ": " + change(old, now));
            }
        }
        unpaired.stream()
                .filter(RecordedMark::hasMark)
                .forEach(old ->
                        lines.add(label(old, earlierNamesakes) + ": " + old.result() + " -> no mark; not in this run"));
        return lines.stream()
                .map(line -> Harmless.line(line, Harmless.CHARS_MAX))
                .toList();
    }

    /** The ways to recognise a learner, the surest first. */
    private List<Function<RecordedMark, String>> identities() {
        boolean bothHaveRosters = Stream.concat(before.marks().stream(), after.marks().stream())
                .noneMatch(mark -> mark.key().isEmpty());
        Function<RecordedMark, String> nameAndSubmission = mark -> mark.name() + "\n" + mark.submission();
        return bothHaveRosters
                ? List.of(RecordedMark::key, nameAndSubmission, RecordedMark::name)
                : List.of(nameAndSubmission, RecordedMark::submission, RecordedMark::name);
    }

    /** Pairs new marks with earlier ones. Learners may share an earlier mark: without a roster, a team has one. */
    private void pair(
            Function<RecordedMark, String> identity,
            Map<RecordedMark, RecordedMark> oldByNew,
            Set<RecordedMark> unpaired) {
        Map<String, List<RecordedMark>> candidates = unpaired.stream()
                .filter(old -> !identity.apply(old).isEmpty())
                .collect(Collectors.groupingBy(identity));
        for (RecordedMark now : after.marks()) {
            List<RecordedMark> found = candidates.getOrDefault(identity.apply(now), List.of());
            if (!oldByNew.containsKey(now)
                    && found.stream().map(RecordedMark::result).distinct().count() == 1) {
                oldByNew.put(now, found.get(0));
                found.forEach(unpaired::remove);
            }
        }
    }

    private static Map<String, Long> countNames(MarkRecord run) {
        return run.marks().stream().collect(Collectors.groupingBy(RecordedMark::name, Collectors.counting()));
    }

    private static String label(RecordedMark mark, Map<String, Long> namesakes) {
        return mark.name()
                + (namesakes.get(mark.name()) == 1
                        ? ""
                        : " (" + (mark.key().isEmpty() ? mark.submission() : mark.key()) + ")");
    }

    private String change(RecordedMark old, RecordedMark now) {
        List<String> parts = new ArrayList<>(List.of(old.result() + " -> " + now.result()));
        List<String> causes = causes(old, now);
        parts.addAll(causes);
        if (!now.hasMark()) {
            parts.add("now: " + now.remark());
        } else if ((before.migrated() || causes.isEmpty()) && !old.remark().isEmpty()) {
            parts.add("before: \"" + old.remark() + "\"");
        }
        return String.join("; ", parts);
    }

    private List<String> causes(RecordedMark old, RecordedMark now) {
        List<MarkFactor> factors = Stream.of(MarkFactor.values())
                .filter(factor -> factor.needsOnlyOldScore() || !before.migrated())
                .filter(factor -> factor.explains(old, now))
                .toList();
        List<String> causes = new ArrayList<>();
        if (old.submission().isEmpty() && !now.submission().isEmpty()) {
            causes.add("a new submission");
        } else if (factors.isEmpty() || factors.stream().anyMatch(MarkFactor::comesFromGrading)) {
            changedInputs(old, now, factors.contains(MarkFactor.COMMIT)).ifPresent(causes::add);
        }
        factors.forEach(factor -> causes.add(factor.change(old, now)));
        if (!factors.isEmpty() && now.hasMark()) {
            causes.add(Rule.cite(factors.stream().map(MarkFactor::rule).toList()));
        }
        return causes;
    }

    /** @param namesCommit whether another commit counts. Its code differs even if the clone has not changed */
    private static Optional<String> changedInputs(RecordedMark old, RecordedMark now, boolean namesCommit) {
        return Stream.of(Input.values())
                .filter(input -> !namesCommit || input != Input.CODE && input != Input.TESTS)
                .filter(input -> old.inputs().containsKey(input) && now.inputs().containsKey(input))
                .filter(input -> !old.inputs().get(input).equals(now.inputs().get(input)))
                .map(input -> input.words)
                .reduce((some, next) -> some + " and " + next)
                .map(inputs -> inputs + " changed");
    }
}
