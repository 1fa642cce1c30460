package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Derives a new list of calls from two others for the fuzzer, by varying, adding, dropping or splicing calls. */
final class SequenceVariation {

    private static final int LENGTH_MAX = 150;
    private static final int BURST_MAX = 40;
    private static final int GETTERS_MAX = 6;
    private static final int LARGE_INTEGERS_ONE_IN = 25;
    private static final int FIRST_UNCACHED = 128;
    private static final List<Type> ERASURES = List.of(Type.getType(Object.class), Type.getType(Comparable.class));

    private final RandomChoices random;
    private final ValueVariation values;
    private final List<List<Term>> callsByMember;
    private final List<Term> getters;
    private final boolean isLikelyStateful;
    private List<Statement> statements;
    private List<Term> reusableValues;
    private int nextId;

    SequenceVariation(RandomChoices random, ValueVariation values, RecordedCalls examples) {
        this.random = random;
        this.values = values;
        this.callsByMember = examples.callsByMember();
        this.getters = callsByMember.stream()
                .map(calls -> calls.get(0))
                .filter(call -> call.hasTarget() && call.arguments().isEmpty())
                .toList();
        this.isLikelyStateful = examples.calls().anyMatch(Term::returnsNothing) || callsByMember.size() > 3;
    }

    /** Changes arguments or calls of the parent, perhaps splicing in the donor's, and may append getter calls. */
    Sequence vary(Sequence parent, Sequence donor) {
        statements = new ArrayList<>(parent.statements());
        nextId = parent.length();
        reusableValues = Stream.concat(
                        Stream.of(Term.NULL),
                        statements.stream()
                                .flatMap(one -> Stream.concat(
                                        one.call().nodes(), one.result().nodes()))
                                .filter(node -> node.kind() == Kind.LITERAL || node.kind() == Kind.VARIABLE))
                .toList();
        do {
            if (random.oneIn(isLikelyStateful ? 2 : 10)) {
                changeCalls(donor);
            } else {
                changeArgument();
            }
        } while (random.oneIn(2));
        if (!getters.isEmpty() && random.oneIn(isLikelyStateful ? 2 : 10)) {
            for (int count = random.below(Math.min(GETTERS_MAX, getters.size())); count >= 0; count--) {
                insert(statements.size(), List.of(statementOf(random.of(getters))));
            }
        }
        if (random.oneIn(LARGE_INTEGERS_ONE_IN)) {
            statements.replaceAll(one -> one.with(one.call().map(SequenceVariation::withUncachedIntegers)));
        }
        return new Sequence(statements.subList(0, Math.min(LENGTH_MAX, statements.size()))).normalised();
    }

    /** Java caches small boxed numbers, so code that compares them with == fails only on larger ones. */
    private static Term withUncachedIntegers(Term node) {
        boolean boxes = node.isCall()
                ? typeArguments(node).size() == node.arguments().size()
                : !node.type().equals("int");
        return !boxes
                ? node
                : node.with(node.parts().stream()
                        .map(part -> part.isLiteralOf(Integer.class)
                                ? LiteralTerms.of(Integer.parseInt(part.text()) | FIRST_UNCACHED)
                                : part)
                        .toList());
    }

    private void changeArgument() {
        List<Statement> choices = statements.stream()
                .filter(one -> !one.call().arguments().isEmpty())
                .toList();
        if (!choices.isEmpty()) {
            Statement chosen = random.of(choices);
            statements.replaceAll(one -> one == chosen ? one.with(values.vary(one.call(), reusableValues)) : one);
        }
    }

    private void changeCalls(Sequence donor) {
        int place = random.oneIn(2) ? statements.size() : random.below(statements.size() + 1);
        switch (random.below(8)) {
            case 0, 1 -> random.sublistOf(statements).removeIf(one -> one.call().kind() != Kind.NEW);
            case 2 -> insert(place, random.oneIn(2) ? donor.statements() : random.sublistOf(donor.statements()));
            // Bursts fill a structure until it must grow, and empty it again.
            case 3 -> insert(place, newCalls(1 + random.below(isLikelyStateful ? 1 + random.below(BURST_MAX) : 2)));
            default -> insert(place, newCalls(1));
        }
    }

    private List<Statement> newCalls(int count) {
        List<Term> all = random.of(callsByMember);
        List<String> wanted = statements.stream()
                .map(one -> typeArguments(one.call()))
                .filter(types -> !types.isEmpty())
                .findFirst()
                .orElse(typeArguments(random.of(all)));
        List<Term> alike = all.stream()
                .filter(call -> wanted.containsAll(typeArguments(call)))
                .toList();
        List<Term> examples = alike.isEmpty() ? all : alike;
        return Stream.generate(() -> random.of(examples))
                .limit(examples.get(0).kind() == Kind.NEW ? 1 : count)
                .map(call -> statementOf(random.oneIn(2) ? call : values.vary(call, reusableValues)))
                .toList();
    }

    /** The types of the literals in a generic call. One test may use strings where another uses numbers. */
    private static List<String> typeArguments(Term call) {
        Type[] parameters = Type.getArgumentTypes(call.descriptor());
        return IntStream.range(0, parameters.length)
                .filter(index -> ERASURES.contains(parameters[index]))
                .mapToObj(call.arguments()::get)
                .filter(value -> value.kind() == Kind.LITERAL)
                .map(Term::type)
                .toList();
    }

    /** The id is a placeholder, which {@link #insert} replaces. */
    private static Statement statementOf(Term call) {
        return new Statement(
                Integer.MIN_VALUE, call, call.kind() == Kind.NEW ? Term.of(Kind.OBJECT, call.type()) : Term.ANY);
    }

    /** Inserts statements of another sequence. Their undefined variables are bound to earlier objects of that class. */
    private void insert(int place, List<Statement> inserted) {
        Map<Integer, Integer> ids = new HashMap<>();
        List<Statement> copies = new ArrayList<>();
        for (Statement one : inserted) {
            Term call = one.call()
                    .map(node -> node.kind() == Kind.VARIABLE
                            ? Term.variable(
                                    ids.computeIfAbsent(node.id(), first -> earlierObject(place, node.type())),
                                    node.type())
                            : node);
            ids.put(one.id(), nextId);
            copies.add(new Statement(nextId++, call, one.result()));
        }
        statements.addAll(place, copies);
    }

    /** Returns an undefined id if there is no such object, which drops the statement. */
    private int earlierObject(int place, String type) {
        List<Statement> producers = statements.subList(0, place).stream()
                .filter(one -> !one.throwsException() && one.result().type().equals(type))
                .toList();
        return producers.isEmpty() ? -1 : random.of(producers).id();
    }
}
