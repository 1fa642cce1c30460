package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.MemberLookup;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/**
 * The calls that were recorded while the lab's tests ran. The fuzzer for suggested tests takes from them the sequences
 * to vary, the methods it may call, and the exceptions that a test may expect.
 */
final class RecordedCalls {

    private static final String EQUALS = "equals(Ljava/lang/Object;)Z";

    private final ReferenceTypes types;
    private final List<Sequence> sequences;
    private final Set<Term> called = new LinkedHashSet<>();
    private final Set<List<String>> exceptions = new HashSet<>();
    private final Map<Term, Set<Term>> callsByMember = new LinkedHashMap<>();

    RecordedCalls(List<Sequence> recorded, ReferenceTypes types, TestConventions conventions) {
        this.types = types;
        for (Statement one : recorded.stream()
                .flatMap(sequence -> sequence.statements().stream())
                .toList()) {
            called.add(one.call().member());
            if (one.throwsException()) {
                exceptions.add(exceptionOf(one));
            }
        }
        this.sequences = recorded.stream()
                .map(this::withWritableCallsOnly)
                .map(RecordedCalls::inlined)
                .filter(one -> one.length() > 0)
                .distinct()
                .toList();
        sequences.forEach(sequence -> sequence.calls().forEach(this::add));
        calls().map(Term::member)
                .distinct()
                .filter(member -> member.text().equals(EQUALS))
                .toList()
                .forEach(this::addContractOfEquals);
        conventions.fields().forEach(field -> add(field.with(List.of(Term.variable(-1, field.type())))));
        called.stream()
                .map(Term::type)
                .distinct()
                .flatMap(name -> types.find(name).stream())
                .forEach(this::addAbstractMethods);
    }

    private Sequence withWritableCallsOnly(Sequence recorded) {
        return new Sequence(recorded.statements().stream()
                        .filter(one -> one.call().nodes().allMatch(this::isWritableAsJava))
                        .toList())
                .normalised();
    }

    private boolean isWritableAsJava(Term node) {
        return switch (node.kind()) {
            case OBJECT -> false;
            case LITERAL, ARRAY, NEW, STATIC_CALL ->
                types.find(node.type())
                        .filter(type -> type.isArray() || types.isNameable(type))
                        .isPresent();
            default -> true;
        };
    }

    /** Inlines an object's creation into the only argument that uses it, so it can be varied like a value. */
    private static Sequence inlined(Sequence sequence) {
        Map<Integer, Long> uses = sequence.statements().stream()
                .flatMap(Statement::variables)
                .collect(Collectors.groupingBy(Term::id, Collectors.counting()));
        sequence.calls().stream()
                .filter(Term::hasTarget)
                .flatMap(call -> call.parts().get(0).nodes())
                .filter(node -> node.kind() == Kind.VARIABLE)
                .forEach(target -> uses.remove(target.id()));
        Map<Integer, Term> values = new HashMap<>();
        List<Statement> kept = new ArrayList<>();
        for (Statement one : sequence.statements()) {
            Term call =
                    one.call().map(node -> node.kind() == Kind.VARIABLE ? values.getOrDefault(node.id(), node) : node);
            if (uses.getOrDefault(one.id(), 0L) == 1 && !call.contains(Kind.VARIABLE)) {
                values.put(one.id(), call);
            } else {
                kept.add(one.with(call));
            }
        }
        return new Sequence(kept).normalised();
    }

    private void add(Term call) {
        callsByMember
                .computeIfAbsent(call.member(), first -> new LinkedHashSet<>())
                .add(call);
    }

    /** Adds calls which check that an object equals itself, and does not equal an object of an unrelated class. */
    private void addContractOfEquals(Term equals) {
        Term self = Term.variable(-1, equals.type()); // -1: the fuzzer binds it to an object later
        add(equals.with(List.of(self, self)));
        add(equals.with(List.of(self, LiteralTerms.of("x"))));
    }

    /** Adds calls of the abstract methods of supertypes in given files. Learners must implement even untested ones. */
    private void addAbstractMethods(Class<?> owner) {
        List<Executable> abstractMethods = MemberLookup.supertypes(owner)
                .filter(type -> types.isGiven(type) && !types.isGiven(owner))
                .flatMap(type -> MemberLookup.inOrder(type.getDeclaredMethods()))
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .flatMap(method ->
                        types.overloads(MemberLookup.of(owner, method)).stream().limit(1))
                .filter(method -> !callsByMember.containsKey(MemberLookup.of(owner, method)))
                .toList();
        for (Executable method : abstractMethods) {
            List<List<Term>> choices =
                    Stream.of(method.getParameterTypes()).map(this::argumentsOf).toList();
            int count = choices.stream().mapToInt(List::size).min().orElse(1);
            for (int index = 0; index < count; index++) {
                List<Term> parts = new ArrayList<>(List.of(Term.variable(-1, owner.getName())));
                for (List<Term> choice : choices) {
                    parts.add(choice.get(index));
                }
                add(MemberLookup.of(owner, method).with(parts));
            }
        }
    }

    /** The values that the tests pass for any parameter of that type. An {@code int} is often an index. */
    private List<Term> argumentsOf(Class<?> parameter) {
        Set<Term> found = new LinkedHashSet<>(
                parameter == int.class ? List.of(LiteralTerms.of(0), LiteralTerms.of(1)) : List.of());
        for (Term call : calls().toList()) {
            Type[] declared = Type.getArgumentTypes(call.descriptor());
            IntStream.range(0, declared.length)
                    .filter(index -> declared[index].equals(Type.getType(parameter)))
                    .forEach(index -> found.add(call.arguments().get(index)));
        }
        return List.copyOf(found);
    }

    List<Sequence> sequences() {
        return sequences;
    }

    Stream<Term> calls() {
        return callsByMember.values().stream().flatMap(Set::stream);
    }

    /** The example calls of each method, constructor or field that a suggested test may use. */
    List<List<Term>> callsByMember() {
        return callsByMember.values().stream().map(List::copyOf).toList();
    }

    /** The methods and constructors that the tests call, even with arguments that cannot be written as Java. */
    Set<Term> called() {
        return called;
    }

    /** Whether the statement's method has thrown the same exception in one of the lab's tests. */
    boolean expects(Statement throwing) {
        return exceptions.contains(exceptionOf(throwing));
    }

    private static List<String> exceptionOf(Statement throwing) {
        return List.of(
                throwing.call().type(),
                throwing.call().text(),
                throwing.result().type());
    }

    /** The constructors that a test may use for an expected result, since it can rely on their class's equals. */
    List<String> constructors() {
        return types.all()
                .filter(type -> types.isGiven(type)
                        || called.stream()
                                .anyMatch(one -> one.type().equals(type.getName())
                                        && one.name().equals("equals")))
                .flatMap(type -> MemberLookup.inOrder(type.getDeclaredConstructors())
                        .map(one -> MemberLookup.of(type, one))
                        .filter(one -> called.contains(one) || type.isRecord()))
                .map(one -> one.type() + one.descriptor())
                .toList();
    }
}
