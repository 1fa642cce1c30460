package gossipkit.tests.swim.page;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Wording;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.assertj.core.api.ListAssert;
import org.assertj.core.api.ObjectAssert;
import org.assertj.core.presentation.Representation;
import org.assertj.core.presentation.StandardRepresentation;

/** AssertJ's assertions, with claims and messages written as the diagrams write them: {@code node3 SUSPECT@1}. */
final class Expectations {

    private static final Representation WORDING = new StandardRepresentation() {
        @Override
        public String toStringOf(Object value) {
            return text(value);
        }

        @Override
        public String unambiguousToStringOf(Object value) {
            return String.valueOf(value);
        }
    };

    private Expectations() {}

    /** {@code what} names the value in a failure, which reads "expected WHAT to be ..., found ...". */
    static <T> ObjectAssert<T> expect(String what, T value) {
        return assertThat(value).as(what).withRepresentation(WORDING);
    }

    static <T> ListAssert<T> expect(String what, List<T> values) {
        return assertThat(values).as(what).withRepresentation(WORDING);
    }

    /** An empty value reads "nothing", and equals no expected value. */
    static ObjectAssert<Object> expect(String what, Optional<?> value) {
        return expect(what, value.<Object>map(present -> present).orElse("nothing"));
    }

    /** Fails unless so many different candidates are chosen, or all if there are fewer. */
    static void expectChoice(String what, List<String> chosen, int count, List<String> candidates) {
        List<String> allowed =
                chosen.stream().distinct().filter(candidates::contains).toList();
        expect("the " + what, chosen)
                .withFailMessage("expected: <different members among %s> but was: <%s>", candidates, chosen)
                .isEqualTo(allowed);
        expect(what, chosen).hasSize(Math.min(count, candidates.size()));
    }

    private static String text(Object value) {
        if (value instanceof Object[] array) {
            return text(List.of(array));
        } else if (value instanceof Collection<?> values) {
            return values.stream().map(Expectations::text).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof MemberUpdate claim && hasMoved(claim)) {
            return Wording.withAddress(claim);
        }
        return Wording.ofAny(value);
    }

    private static boolean hasMoved(MemberUpdate claim) {
        return Peer.named(claim.id().value())
                .filter(peer -> !peer.address().equals(claim.address()))
                .isPresent();
    }
}
