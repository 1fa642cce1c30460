package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.sequence.Term.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records a test's calls as one {@link Sequence} for each case: a test, or one of its rows or tries. An argument that
 * cannot be written as a Java expression is recorded by its class alone.
 */
public final class SequenceRecorder {

    private static final int CALLS_OF_CASE_MAX = 100;
    private static final int CHARS_OF_CASE_MAX = 30_000;
    private static final int CASES_OF_TEST_MAX = 60;
    private static final int ELEMENTS_MAX = 10;
    private static final Term LIST_GET = Term.of(Kind.CALL, "java.util.List").withText("get(I)Ljava/lang/Object;");
    private static final Term OPTIONAL_GET =
            Term.of(Kind.CALL, "java.util.Optional").withText("get()Ljava/lang/Object;");

    private final Map<Object, Term> termsByObject = new IdentityHashMap<>();
    private final Map<Integer, SortedMap<Integer, Statement>> caseOfStatement = new HashMap<>();
    private final Map<Object, Integer> caseCountByTest = new HashMap<>();
    private final List<Sequence> sequences = new ArrayList<>();
    private final Set<Term> methodsOfCase = new HashSet<>();
    private SortedMap<Integer, Statement> statements = new TreeMap<>();
    private int charsOfCase;

    /**
     * Returns the term of a call that begins; empty if a long test repeats a method that is already recorded.
     * {@code target} is the object, or the class for a constructor or a static method.
     */
    public synchronized Optional<Term> begin(Object target, String method, String descriptor, Object[] arguments) {
        Term callee = target instanceof Class<?> owner
                ? Term.of(method.equals("<init>") ? Kind.NEW : Kind.STATIC_CALL, owner.getName())
                : Term.of(Kind.CALL, target.getClass().getName());
        Term call = callee.withText(method + descriptor);
        if (!methodsOfCase.add(call) && (statements.size() >= CALLS_OF_CASE_MAX || charsOfCase >= CHARS_OF_CASE_MAX)) {
            return Optional.empty();
        }
        return Optional.of(call.with(
                Stream.concat(Stream.of(target).filter(any -> call.hasTarget()), Stream.of(arguments))
                        .map(value -> new TermReader(termsByObject::get, List.of()).read(value))
                        .toList()));
    }

    /** Records a call that returned. Later calls may use its result, or the first elements of the result. */
    public synchronized void returned(Term call, Object result) {
        Term variable = Term.variable(
                add(call, Term.ANY), result == null ? "" : result.getClass().getName());
        if (TermReader.isOfSubmission(result)) {
            termsByObject.putIfAbsent(result, variable);
        } else if (result instanceof Optional<?> optional) {
            optional.ifPresent(content -> termsByObject.putIfAbsent(content, OPTIONAL_GET.with(List.of(variable))));
        } else if (result instanceof List<?> list && call.text().endsWith("List;")) {
            for (int index = 0; index < Math.min(list.size(), ELEMENTS_MAX); index++) {
                termsByObject.putIfAbsent(list.get(index), LIST_GET.with(List.of(variable, LiteralTerms.of(index))));
            }
        }
    }

    /** Records a call that threw. The exception is null if a constructor could not report it. */
    public synchronized void threw(Term call, Throwable thrown) {
        add(call, Term.of(Kind.THROWN, thrown == null ? "" : thrown.getClass().getName()));
    }

    private int add(Term call, Term result) {
        Statement statement = new Statement(caseOfStatement.size(), call, result);
        // An object in a static field of the test was prepared during an earlier case.
        statement
                .variables()
                .filter(used -> !statements.containsKey(used.id()))
                .forEach(used -> statements.putAll(caseOfStatement.get(used.id())));
        statements.put(statement.id(), statement);
        caseOfStatement.put(statement.id(), statements);
        charsOfCase += call.nodes()
                .mapToInt(node -> node.type().length() + node.text().length())
                .sum();
        return statement.id();
    }

    public synchronized void endCase(Object test) {
        if (!statements.isEmpty() && caseCountByTest.merge(test, 1, Integer::sum) <= CASES_OF_TEST_MAX) {
            sequences.add(new Sequence(List.copyOf(statements.values())));
        }
        statements = new TreeMap<>();
        methodsOfCase.clear();
        charsOfCase = 0;
    }

    public synchronized List<Sequence> sequences() {
        return List.copyOf(sequences);
    }
}
