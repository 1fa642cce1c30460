package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls of one test as data, in their order. The kit records and plays them to suggest tests for imported labs. */
public record Sequence(List<Statement> statements) {

    public Sequence {
        statements = List.copyOf(statements);
    }

    public int length() {
        return statements.size();
    }

    public Statement last() {
        return statements.get(length() - 1);
    }

    public Sequence first(int count) {
        return new Sequence(statements.subList(0, count));
    }

    public List<Term> calls() {
        return statements.stream().map(Statement::call).toList();
    }

    /** Numbers the statements from 0, and drops each that uses an undefined variable. */
    public Sequence normalised() {
        Map<Integer, Integer> ids = new HashMap<>();
        List<Statement> kept = new ArrayList<>();
        for (Statement one : statements) {
            if (one.variables().allMatch(variable -> ids.containsKey(variable.id()))) {
                Term call = one.call()
                        .map(node -> node.kind() == Term.Kind.VARIABLE
                                ? Term.variable(ids.get(node.id()), node.type())
                                : node);
                ids.put(one.id(), kept.size());
                kept.add(new Statement(kept.size(), call, one.result(), one.printed(), one.arguments()));
            }
        }
        return new Sequence(kept);
    }

    /** This sequence as a test of its last call: of the earlier calls, only exceptions are asserted. */
    public Sequence assertingLast() {
        return new Sequence(statements.stream()
                .map(one -> one == last()
                        ? one
                        : new Statement(one.id(), one.call(), one.throwsException() ? one.result() : Term.ANY))
                .toList());
    }

    /** Writes what {@link #read} reads. A derived codec cannot, since a term contains terms. */
    public static void write(Encoder to, Sequence sequence) {
        Lists.write(to, sequence.statements, (frame, one) -> {
            frame.i32(one.id());
            writeTerm(frame, one.call());
            writeTerm(frame, one.result());
            writeTerm(frame, one.printed());
            Lists.write(frame, one.arguments(), Sequence::writeTerm);
        });
    }

    /** Reads a sequence from the grader or from the reference. A submission's process never sends one. */
    public static Sequence read(Decoder from) throws IOException {
        return new Sequence(Lists.read(
                from,
                frame -> new Statement(
                        frame.i32(),
                        readTerm(frame),
                        readTerm(frame),
                        readTerm(frame),
                        Lists.read(frame, Sequence::readTerm))));
    }

    private static void writeTerm(Encoder to, Term term) {
        to.u8(term.kind().ordinal());
        to.text(term.type());
        to.text(term.text());
        Lists.write(to, term.parts(), Sequence::writeTerm);
    }

    private static Term readTerm(Decoder from) throws IOException {
        return new Term(Term.Kind.values()[from.u8()], from.text(), from.text(), Lists.read(from, Sequence::readTerm));
    }
}
