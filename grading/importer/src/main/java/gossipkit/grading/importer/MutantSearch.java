package gossipkit.grading.importer;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.imported.LimitFactor;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.SourceMutations.Mutation;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.nio.file.Files;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the mutants of an imported lab: keeps, as diffs, the mutations of the reference that the tests kill. */
public final class MutantSearch {
    /** Extra steps and calls for a mutant. The number is small, so that even a loop that builds a string ends soon. */
    private static final int EXTRA_ALLOWANCE = 20_000;

    private final TrialRunner runner;
    private final SubjectSources reference;
    private final Map<CheckInfo, Usage> checks;
    private final int seeds;
    private final SortedMap<String, String> diffs = new TreeMap<>();
    private final Map<String, Integer> idCounters = new HashMap<>();
    private final Map<CheckInfo, Integer> kills = new HashMap<>();
    private int onlyHidden;
    private int survived;
    private int stopped;

    /**
     * @param diffs the diff of each mutant that the tests kill, by the mutant's id
     * @param onlyHidden how many of them no visible test kills
     * @param stopped how many other mutants took far more steps than the reference, or ran forbidden code
     * @param withoutSource how many of PIT's mutations cannot be expressed as an edit of the source
     */
    public record Result(
            SortedMap<String, String> diffs, int onlyHidden, int survived, int stopped, int withoutSource) {

        /** A sentence on whether these mutants can grade learners' own tests. */
        String forOwnTests() {
            return onlyHidden == 0
                    ? "no generated mutant can grade learners' own tests: one counts only if a hidden test kills it and the visible tests do not"
                    : "generated mutants that only hidden tests kill, and so can grade learners' own tests: "
                            + onlyHidden;
        }

        void requireSomeForOwnTests() {
            if (onlyHidden == 0) {
                throw new UsageError(forOwnTests() + ". Add a test, or keep one back with --hidden");
            }
        }

        String text() {
            return diffs.size() + " of " + (diffs.size() + survived + stopped)
                    + " mutants are killed by the tests, and kept"
                    + (survived > 0 ? "; surviving: " + survived : "")
                    + (stopped > 0 ? "; stopped at a limit: " + stopped : "")
                    + (withoutSource > 0
                            ? ". PIT finds " + withoutSource + " more that cannot be written as an edit of the source"
                            : "");
        }
    }

    MutantSearch(TrialRunner runner, SubjectSources reference, Map<CheckInfo, Usage> checks, int seeds) {
        this.runner = runner;
        this.reference = reference;
        this.checks = checks;
        this.seeds = seeds;
    }

    Result run(Consumer<String> progress) throws Ungradable {
        List<List<Mutation>> editsPerPitMutation =
                SourceMutations.of(reference.files(), runner.subjects().compileWithoutGate(reference));
        List<Mutation> all =
                editsPerPitMutation.stream().flatMap(List::stream).distinct().toList();
        Set<Mutation> compiling = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            progress.accept("mutant " + (i + 1) + " of " + all.size());
            if (tryOut(all.get(i))) {
                compiling.add(all.get(i));
            }
        }
        return new Result(diffs, onlyHidden, survived, stopped, (int) editsPerPitMutation.stream()
                .filter(edits -> Collections.disjoint(compiling, edits))
                .count());
    }

    /** Runs the checks on the mutant. Returns false if it does not compile, as with {@code -} between strings. */
    private boolean tryOut(Mutation mutation) {
        for (String text : mutation.texts()) {
            SortedMap<String, String> files = new TreeMap<>(reference.files());
            files.put(mutation.file(), text);
            try {
                killerOf(runner.link(runner.subjects().compile(new SubjectSources("a mutant", reference.lab(), files))))
                        .ifPresent(killer -> keep(mutation, killer, files));
                return true;
            } catch (Ungradable why) {
                why.requireSubjectAtFault();
            }
        }
        return false;
    }

    /** The first check that kills the mutant with every seed. Hitting a step or call limit is no kill. */
    private Optional<CheckInfo> killerOf(LinkedSubject mutant) {
        // Visible checks run first. Within a task, checks are ordered by their kills so far, then by cost.
        Comparator<CheckInfo> order = Comparator.comparing(CheckInfo::hidden)
                .thenComparing(CheckInfo::item)
                .thenComparing(check -> -kills.getOrDefault(check, 0))
                .thenComparing(check -> Long.highestOneBit(checks.get(check).steps()));
        for (CheckInfo next : checks.keySet().stream().sorted(order).toList()) {
            Optional<CheckInfo> failed = runner.runUntilFailure(mutant, next, 1, limitsOf(next));
            for (CheckInfo check : Stream.concat(failed.filter(checks::containsKey).stream(), Stream.of(next))
                    .toList()) {
                Optional<Kind> noKill = IntStream.rangeClosed(1, seeds)
                        .mapToObj(seed -> outcome(mutant, check, seed))
                        .filter(kind -> !kind.isFailure())
                        .findFirst();
                if (noKill.isEmpty()) {
                    return Optional.of(check);
                } else if (noKill.get() == Kind.ENDLESS || noKill.get() == Kind.FORBIDDEN) {
                    stopped++;
                    return Optional.empty();
                }
            }
        }
        survived++;
        return Optional.empty();
    }

    private Kind outcome(LinkedSubject mutant, CheckInfo check, int seed) {
        runner.runUntilFailure(mutant, check, seed, limitsOf(check));
        return runner.run(mutant, check, seed, limitsOf(check)).ending().kind();
    }

    private CallLimits limitsOf(CheckInfo check) {
        return CheckLimits.ofMutant(
                check, new CallLimits(limit(check, Usage::stepsOfCallMax), limit(check, Usage::callsOfCaseMax)));
    }

    /** The tests of a class run together, so the test that needs most sets the limit for all. */
    private long limit(CheckInfo check, ToLongFunction<Usage> used) {
        long most = checks.keySet().stream()
                .filter(other -> other.type() == check.type())
                .map(checks::get)
                .mapToLong(used)
                .max()
                .orElseThrow();
        return most * LimitFactor.HEADROOM + EXTRA_ALLOWANCE;
    }

    private void keep(Mutation mutation, CheckInfo killer, SortedMap<String, String> files) {
        kills.merge(killer, 1, Integer::sum);
        onlyHidden += killer.hidden() ? 1 : 0;
        String place = placeOf(mutation);
        String stem = (reference.lab() + "-" + CheckInfo.kebab(place.replaceAll("^a |\\(\\)| code", "")) + "-"
                        + mutation.kind())
                .replaceAll("-+", "-");
        String id = Stream.generate(() -> stem + "-" + idCounters.merge(stem, 1, Integer::sum))
                .filter(free -> !isOfAnotherLab(free))
                .findFirst()
                .orElseThrow();
        List<String> header = List.of(
                "id: " + id,
                "title: " + mutation.what() + " in " + place,
                "origin: pit",
                "declared: " + killer.item().id(),
                "wrong: PIT, in line " + mutation.line() + " of " + mutation.file() + ": " + mutation.what());
        diffs.put(id, runner.subjects().mutants().module().diff(id, header, reference.files(), files));
    }

    /** The ids of {@code nameTag()} in the lab robot, and of {@code tag()} in robot-name, begin alike. */
    private boolean isOfAnotherLab(String id) {
        return ActiveCourse.folder().stream()
                .anyMatch(course -> course.ownLabs().stream()
                        .filter(other -> !other.equals(reference.lab().id()))
                        .anyMatch(other -> Files.exists(course.diffsOf(other).resolve(id + ".diff"))));
    }

    /** Learners see ids and titles, so these name only what the starter has. */
    private String placeOf(Mutation mutation) {
        if (mutation.method().equals("<init>")) {
            return "a constructor";
        }
        return reference.lab().project().declarations().values().stream()
                        .flatMap(stub -> ClassFiles.parse(stub).methods.stream())
                        .anyMatch(method -> method.name.equals(mutation.method()))
                ? mutation.method() + "()"
                : "private code";
    }
}
