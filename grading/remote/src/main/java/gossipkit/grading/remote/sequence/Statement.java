package gossipkit.grading.remote.sequence;

import java.util.List;
import java.util.stream.Stream;

/**
 * One call of a {@link Sequence}, with what is expected of it. {@link Term#ANY} expects only that nothing is thrown.
 *
 * @param id the number by which later statements use its result
 * @param printed its standard output
 * @param arguments the contents of its arguments after the call; empty if none is asserted
 */
public record Statement(int id, Term call, Term result, Term printed, List<Term> arguments) {

    /** A statement that expects nothing of the output or the arguments. */
    public Statement(int id, Term call, Term result) {
        this(id, call, result, Term.ANY, List.of());
    }

    public Statement with(Term otherCall) {
        return new Statement(id, otherCall, result, printed, arguments);
    }

    public boolean throwsException() {
        return result.kind() == Term.Kind.THROWN;
    }

    /** The results of earlier statements that this statement uses. */
    public Stream<Term> variables() {
        return call.nodes().filter(node -> node.kind() == Term.Kind.VARIABLE);
    }
}
