package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.sequence.MemberLookup;
import gossipkit.grading.remote.sequence.PlaySettings;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs generated call sequences on the reference, to find the results that a suggested test may assert. */
final class ReferenceOracle {

    /** A correct submission may take many more steps than the reference, and must still stay below the limit. */
    private static final int STEPS_MARGIN = 100;

    /** The margin may shrink to this if most of the lab's own tests make long calls. */
    private static final int STEPS_MARGIN_MIN = 5;

    private static final int CONFIRMATIONS = 100;
    private static final long CONFIRMATION_STEPS = 2_000_000;

    private final SequenceProcess process;
    private final RecordedCalls examples;
    private final ReferenceTypes types;
    private final TestConventions conventions;
    private final boolean ignoresOrder;
    private final List<String> constructors;
    private final BitSet initialiserProbes = new BitSet();
    private final Set<Term> printingMembers = new HashSet<>();
    private final Set<Term> varying = new HashSet<>();
    private final Map<Term, SortedSet<String>> unexpected = new HashMap<>();
    private long stepsMax;

    ReferenceOracle(
            SequenceProcess process, RecordedCalls examples, ReferenceTypes types, TestConventions conventions) {
        this.process = process;
        this.examples = examples;
        this.types = types;
        this.conventions = conventions;
        this.ignoresOrder = conventions.anyTestIgnoresOrder();
        this.constructors = examples.constructors();
        stepsMax = process.limits().steps() / STEPS_MARGIN_MIN;
        long[] stepsOfExamples = play(examples.sequences()).stream()
                .mapToLong(Playback::steps)
                .sorted()
                .toArray();
        long median = stepsOfExamples.length == 0 ? 0 : stepsOfExamples[(stepsOfExamples.length - 1) / 2];
        stepsMax = Math.max(Limits.STEPS_OF_CALL / STEPS_MARGIN, Math.min(stepsMax, 2 * median));
    }

    /** The steps that the reference may take for one call. */
    long stepsMax() {
        return stepsMax;
    }

    /** Settings for a mutant or submission. With {@code alone}, each sequence starts with new static fields. */
    PlaySettings settings(boolean alone) {
        return new PlaySettings(
                process.limits().steps(), alone, constructors, conventions.tolerance(), conventions.ignored());
    }

    private List<Playback> play(List<Sequence> sequences) {
        return process.withNewBudget()
                .observe(sequences, new PlaySettings(stepsMax, false, constructors, 0, List.of()));
    }

    /** Runs each sequence twice, with different random numbers, dates and orders. Keeps the results that agree. */
    List<Playback> answer(List<Sequence> sequences) {
        List<Playback> runs =
                play(sequences.stream().flatMap(one -> Stream.of(one, one)).toList());
        List<Playback> answered = new ArrayList<>();
        for (int index = 1; index < runs.size(); index += 2) {
            Playback first = runs.get(index - 1);
            // A static initialiser runs once, but each later sequence may depend on it.
            BitSet second = runs.get(index).probes();
            first.probes().stream().filter(probe -> !second.get(probe)).forEach(initialiserProbes::set);
            BitSet probes = (BitSet) initialiserProbes.clone();
            probes.or(second);
            answered.add(new Playback(agreed(first.sequence(), runs.get(index).sequence()), probes, first.steps()));
        }
        return answered;
    }

    long stepsOf(Sequence test) {
        return play(List.of(test)).stream().mapToLong(Playback::steps).sum();
    }

    /** Whether the reference passes that test alone, and many times in a row. Two runs can agree by chance. */
    boolean confirms(Sequence test) {
        int runs = (int) Math.min(CONFIRMATIONS, 2 + CONFIRMATION_STEPS / (stepsOf(test) + 1));
        List<SequenceComparison> all =
                new ArrayList<>(process.compareSome(Collections.nCopies(runs, test), settings(false)));
        all.addAll(process.compareSome(List.of(test), settings(true)));
        return all.size() > runs && all.stream().allMatch(one -> one.result() == SequenceComparison.Result.SAME);
    }

    /** Whether the other implementation passes the test. An inconclusive run counts as a pass. */
    boolean passes(SequenceProcess other, Sequence test) {
        return other.compareSome(List.of(test), settings(true)).stream().noneMatch(SequenceComparison::differs);
    }

    /** The reference's answer to the last call, formatted like the answers of other implementations. */
    String describe(Sequence test) {
        return process.withNewBudget().compareSome(List.of(test), settings(true)).stream()
                .map(SequenceComparison::answer)
                .collect(Collectors.joining());
    }

    /** The methods, constructors and fields whose answer has differed between two runs. */
    Set<Term> varying() {
        return varying;
    }

    /** The exceptions that each method or constructor has thrown, although no test of the lab expects them of it. */
    Map<Term, SortedSet<String>> unexpected() {
        return unexpected;
    }

    /** Merges two runs. A result that differs is not asserted, and an unexpected exception ends the sequence. */
    private Sequence agreed(Sequence first, Sequence second) {
        List<Statement> agreed = new ArrayList<>();
        for (int index = 0; index < Math.min(first.length(), second.length()); index++) {
            Statement one = assertable(first.statements().get(index));
            Statement other = assertable(second.statements().get(index));
            boolean same = one.equals(other);
            if ((one.throwsException() || other.throwsException()) && !(same && examples.expects(one))) {
                if (same) {
                    unexpected
                            .computeIfAbsent(one.call().member(), member -> new TreeSet<>())
                            .add(one.result().type());
                }
                break;
            } else if (same) {
                agreed.add(
                        one.throwsException()
                                ? new Statement(one.id(), one.call(), asNamedByTests(one.result()))
                                : one);
            } else {
                varying.add(one.call().member());
                agreed.add(new Statement(
                        one.id(), one.call(), Term.of(Kind.ANY, one.result().type())));
            }
        }
        return new Sequence(agreed);
    }

    /** Keeps the output of methods that print, and arguments that a call works on. {@code ANY} is not asserted. */
    private Statement assertable(Statement played) {
        Term call = played.call();
        if (!played.printed().text().isEmpty()) {
            printingMembers.add(call.member());
        }
        List<Term> arguments = new ArrayList<>();
        for (Term after : played.arguments()) {
            boolean changed = !after.equals(call.arguments().get(arguments.size())) && !after.contains(Kind.OBJECT);
            arguments.add(
                    changed || call.kind() == Kind.STATIC_CALL && !printingMembers.contains(call.member())
                            ? after
                            : Term.ANY);
        }
        // A correct submission may compute other hash codes.
        Term result = call.text().equals("hashCode()I") ? Term.ANY : played.result();
        if (result.kind() == Kind.LIST && ignoresOrder
                || result.isContainer() && call.text().endsWith(")Ljava/util/Collection;")) {
            result = Term.of(Kind.BAG, result.type())
                    .with(result.parts().stream()
                            .sorted(Comparator.comparing(Term::toString))
                            .toList());
        }
        return new Statement(
                played.id(),
                call,
                result,
                printingMembers.contains(call.member()) ? played.printed() : Term.ANY,
                arguments);
    }

    /** Widens an exception to the nearest type that the lab's tests name, such as IllegalArgumentException. */
    private Term asNamedByTests(Term thrown) {
        return MemberLookup.supertypes(types.get(thrown.type()))
                .filter(type -> !type.isInterface()
                        && type != Object.class
                        && conventions.words().contains(type.getSimpleName()))
                .findFirst()
                .map(type -> Term.of(Kind.THROWN, type.getName()))
                .orElse(thrown);
    }
}
