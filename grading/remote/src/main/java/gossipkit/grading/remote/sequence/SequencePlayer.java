package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;

/** Makes the calls of one {@link Sequence} on an implementation, and records or compares their results. */
public final class SequencePlayer {

    private final TermEvaluator evaluator;
    private final PlaySettings settings;
    private final Printed output;
    private final Function<Object, String> valueText;

    /** The outcome of a call. {@code thrown} is null if it returned; {@code result} is Void.class if it has none. */
    private record Effect(Object result, Throwable thrown, String printed, List<Object> arguments) {}

    /** @param valueText writes a value for a report */
    public SequencePlayer(
            MemberLookup members,
            boolean reversesOrder,
            PlaySettings settings,
            Printed output,
            Function<Object, String> valueText) {
        this.evaluator = new TermEvaluator(members, reversesOrder);
        this.settings = settings;
        this.output = output;
        this.valueText = valueText;
    }

    private Effect play(Statement statement) throws ReflectiveOperationException {
        Term call = statement.call();
        output.takeRecent();
        List<Object> parts = evaluator.parts(call);
        List<Object> arguments = parts.subList(call.hasTarget() ? 1 : 0, parts.size());
        try {
            Object result = evaluator.call(call, parts);
            evaluator.define(statement.id(), result);
            Object resultOrSign =
                    result instanceof Integer order && call.isComparison() ? (Object) Integer.signum(order) : result;
            return new Effect(resultOrSign, null, printed(), arguments);
        } catch (InvocationTargetException e) {
            return new Effect(Void.class, e.getCause(), printed(), arguments);
        }
    }

    private String printed() {
        return new String(output.takeRecent(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    }

    /** Makes the call, and returns the statement with its result as the expected one; empty if it is impossible. */
    public Optional<Statement> observe(Statement statement) {
        try {
            return Optional.of(withExpectations(statement, play(statement)));
        } catch (ReflectiveOperationException | RuntimeException | Error invalidInput) {
            return Optional.empty();
        }
    }

    private Statement withExpectations(Statement statement, Effect effect) {
        Term call = statement.call();
        if (effect.thrown() != null) {
            return new Statement(
                    statement.id(),
                    call,
                    Term.of(Kind.THROWN, effect.thrown().getClass().getName()));
        }
        Term result = call.kind() == Kind.NEW ? Term.of(Kind.OBJECT, call.type()) : read(effect.result());
        // Long output is truncated. A character takes up to three bytes, and so does a line end on Windows.
        boolean isUncut = effect.printed().length() * 3 < Limits.PRINTED_BYTES_OF_CALL;
        List<Term> arguments = new ArrayList<>();
        for (int index = 0; call.returnsNothing() && index < effect.arguments().size(); index++) {
            arguments.add(
                    call.arguments().get(index).isContainer()
                            ? read(effect.arguments().get(index))
                            : Term.ANY);
        }
        return new Statement(
                statement.id(), call, result, isUncut ? LiteralTerms.of(effect.printed()) : Term.ANY, arguments);
    }

    private Term read(Object value) {
        return value == Void.class ? Term.ANY : new TermReader(unknown -> null, settings.constructors()).read(value);
    }

    /** Makes the call and compares its answer. With {@code describe}, even a matching answer is put into words. */
    public SequenceComparison compare(Statement expected, boolean describe) {
        try {
            Effect effect = play(expected);
            if (effect.thrown() == null
                    && !expected.throwsException()
                    && !ResultMatcher.isComparable(expected.result(), effect.result())) {
                return new SequenceComparison(Result.UNKNOWN, expected.id(), "returns another type");
            }
            boolean same = matches(expected, effect);
            return new SequenceComparison(
                    same ? Result.SAME : Result.DIFFERENT,
                    expected.id(),
                    same && !describe ? "" : effectText(expected, effect));
        } catch (InvocationTargetException inOperand) {
            Result result = isExpected(expected, inOperand.getCause()) ? Result.SAME : Result.DIFFERENT;
            return new SequenceComparison(
                    result,
                    expected.id(),
                    "throws " + valueText.apply(inOperand.getCause().getClass()));
        } catch (ReflectiveOperationException missing) {
            return new SequenceComparison(Result.UNKNOWN, expected.id(), "has other declarations");
        } catch (RuntimeException | Error inAssertion) {
            return new SequenceComparison(
                    Result.DIFFERENT, expected.id(), "throws " + valueText.apply(inAssertion.getClass()));
        }
    }

    private boolean matches(Statement expected, Effect effect) throws ReflectiveOperationException {
        if (effect.thrown() != null || expected.throwsException()) {
            return effect.thrown() != null && isExpected(expected, effect.thrown());
        }
        ResultMatcher matcher = new ResultMatcher(evaluator, settings.tolerance());
        boolean same = matcher.matches(expected.result(), effect.result())
                && (expected.printed().kind() == Kind.ANY
                        || normalised(expected.printed().text()).equals(normalised(effect.printed())));
        for (int index = 0; same && index < expected.arguments().size(); index++) {
            same = matcher.matches(
                    expected.arguments().get(index), effect.arguments().get(index));
        }
        return same;
    }

    private String normalised(String printed) {
        return OutputLeniency.apply(settings.ignored(), printed);
    }

    private static boolean isExpected(Statement expected, Throwable thrown) {
        return expected.throwsException()
                && MemberLookup.supertypes(thrown.getClass())
                        .anyMatch(
                                type -> type.getName().equals(expected.result().type()));
    }

    /** Describes a call's effect for a report, such as {@code returns 3, and prints "x"}. */
    private String effectText(Statement expected, Effect effect) {
        if (effect.thrown() != null) {
            return "throws " + valueText.apply(effect.thrown().getClass());
        }
        StringJoiner all = new StringJoiner(", and ").setEmptyValue("throws nothing");
        if (effect.result() instanceof Integer sign
                && sign != 0
                && expected.call().isComparison()) {
            all.add(sign < 0 ? "returns a negative number" : "returns a positive number");
        } else if (effect.result() != Void.class && expected.call().kind() != Kind.NEW) {
            all.add("returns " + valueText.apply(effect.result()));
        }
        if (expected.printed().kind() != Kind.ANY) {
            all.add("prints " + valueText.apply(normalised(effect.printed())));
        }
        for (int index = 0; index < expected.arguments().size(); index++) {
            if (expected.arguments().get(index).kind() != Kind.ANY) {
                all.add("leaves argument " + (index + 1) + " as "
                        + valueText.apply(effect.arguments().get(index)));
            }
        }
        return all.toString();
    }
}
