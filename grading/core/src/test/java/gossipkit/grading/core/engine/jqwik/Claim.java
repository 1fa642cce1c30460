package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Bytes;
import gossipkit.tests.Subject;
import gossipkit.versions.Register;
import java.util.Arrays;
import java.util.List;

/** What all specimens claim: a write replaces the value that its client has read. */
final class Claim {

    private Claim() {}

    static Register register() {
        return Subject.make(Register.class, "a");
    }

    static Bytes value(Object... parts) {
        return Bytes.utf8(Arrays.deepToString(parts));
    }

    /** Writes "old", then a value made from the parts, and returns what the register holds. */
    static List<Bytes> overwrite(Register register, Object... parts) {
        register.write(register.read().context(), Bytes.utf8("old"));
        register.write(register.read().context(), value(parts));
        return register.read().values();
    }

    static boolean holds(Object... parts) {
        return overwrite(register(), parts).equals(List.of(value(parts)));
    }

    static void check(Object... parts) {
        checkOn(register(), parts);
    }

    static void checkOn(Register register, Object... parts) {
        assertThat(overwrite(register, parts)).as("the values").containsExactly(value(parts));
    }
}
