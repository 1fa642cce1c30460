package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Register;
import java.util.*;
import org.assertj.core.api.AbstractAssert;
public class RegisterAssert extends AbstractAssert<RegisterAssert, Register> {
    RegisterAssert(Register actual) { super(actual, RegisterAssert.class); }
    static RegisterAssert assertThat(Register r) { return new RegisterAssert(r); }
    RegisterAssert holds(String... texts) {
        isNotNull();
        List<Bytes> expected = Arrays.stream(texts).map(Bytes::utf8).sorted().toList();
        if (!actual.read().values().equals(expected)) failWithMessage("expected <%s> but was <%s>", expected, actual.read());
        return this;
    }
}
