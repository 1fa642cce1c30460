package gossipkit.exercise.versions;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.util.*;
import org.junit.jupiter.api.Test;
class StateTest {
    @Test void converge() {
        Register a = new VersionedRegister("a"), b = new VersionedRegister("b");
        a.write(Context.empty(), Bytes.utf8("1")); b.write(Context.empty(), Bytes.utf8("2"));
        a.merge(b.state()); b.merge(a.state());
        assertThat(a.read()).usingRecursiveComparison().isEqualTo(b.read());
    }
    @Test void names() {
        Register a = new VersionedRegister("a");
        a.write(new Context(Map.of("a", 4L, "b", 2L)), Bytes.utf8("1"));
        assertThat(a.state().values().keySet()).extracting("replica", "number").containsExactly(tuple("a", 5L));
        assertThat(a.read()).hasFieldOrPropertyWithValue("context", new Context(Map.of("a", 5L, "b", 2L)));
    }
}
