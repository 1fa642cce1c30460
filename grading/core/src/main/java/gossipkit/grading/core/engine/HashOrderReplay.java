package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.Instances;
import java.lang.reflect.InvocationHandler;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Replays the calls of a recorded member on two new members, to find nondeterminism. The second sees sets and maps in
 * another order, and has other identity hash codes. Nothing else differs, so their answers must be equal.
 */
final class HashOrderReplay {

    private static final int SHOWN_CHARS = 160;

    private static final int CHARS_BEFORE_DIFFERENCE = 60;

    private final Instances instances;
    private final RecordedMember recorded;
    private final Budget budget = new Budget();
    private Instant now;

    /** What a call returned, or the type of what it threw. {@code isLast} means that no call may follow. */
    private record Answer(Object value, boolean isThrown, boolean isLast) {

        @Override
        public String toString() {
            return isThrown ? "throws " + value : String.valueOf(value);
        }
    }

    HashOrderReplay(Instances instances, RecordedMember recorded) {
        this.instances = instances;
        this.recorded = recorded;
        this.now = recorded.createdAt();
    }

    /** The first call that the two members answer differently, as a violation of the rule. */
    Optional<Failure> difference(String rule) {
        Answer usual = answer(() -> instances.make(recorded.arguments(() -> now)));
        Answer other = answer(() -> instances.inOtherOrder().orElseThrow().make(recorded.arguments(() -> now)));
        if (usual.isThrown() || other.isThrown()) {
            return usual.isThrown() || other.isLast()
                    ? Optional.empty()
                    : Optional.of(failure(rule, "the constructor", "returns", other.toString()));
        }
        for (RecordedMember.Call call : recorded.calls()) {
            now = call.at();
            Answer first = answer(() -> call.on((InvocationHandler) usual.value()));
            Answer second = first.isLast() ? first : answer(() -> call.on((InvocationHandler) other.value()));
            if (!first.equals(second)) {
                return Optional.of(failure(rule, call.name(), first.toString(), second.toString()));
            }
            if (first.isLast()) {
                break;
            }
        }
        return Optional.empty();
    }

    /** After an error, such as an endless call or a lost process, a member cannot be called again. */
    private Answer answer(GuardedObject.Call<?> call) {
        try {
            return new Answer(GuardedObject.guarded(call, recorded::name, budget), false, false);
        } catch (GraderFault fault) {
            throw fault;
        } catch (Throwable thrown) {
            String type = Thrown.typeOf(thrown);
            return new Answer(type, true, thrown instanceof Error || type.endsWith("Error"));
        }
    }

    private Failure failure(String rule, String call, String usual, String other) {
        int from = Math.max(0, Arrays.mismatch(usual.toCharArray(), other.toCharArray()) - CHARS_BEFORE_DIFFERENCE);
        List<String> lines = instances.observations().orderLines();
        String where = lines.isEmpty() ? "" : " Look at " + Harmless.line(String.join(", ", lines), SHOWN_CHARS) + ".";
        return Failure.ofRule(
                        rule,
                        "the same result of " + call + " in every JVM: " + excerpt(usual, from),
                        "in another JVM: " + excerpt(other, from),
                        Optional.empty())
                .withNote("The grader repeated the calls of the check "
                        + recorded.check().id()
                        + " with other identity hash codes, and with another order of Set.of, Set.copyOf, Map.of and"
                        + " Map.copyOf." + where + " Where order matters, use a List, LinkedHashSet, LinkedHashMap,"
                        + " TreeSet or TreeMap.");
    }

    private static String excerpt(String text, int from) {
        int to = Math.min(text.length(), from + SHOWN_CHARS);
        return (from > 0 ? "..." : "") + Legible.line(text.substring(from, to)) + (to < text.length() ? "..." : "");
    }
}
