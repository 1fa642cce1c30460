package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.util.Map;
import org.junit.jupiter.api.Test;
class OwnTest {
    @Test void myUnion() { assertEquals(new Context(Map.of("a", 1L)), VectorMath.union(Context.empty(), new Context(Map.of("a", 1L)))); }
    @Test void myGetter() { assertEquals("a", new VersionedRegister("a").getReplica()); }
    @Test void deleteIsAnEvent() { Register r = new VersionedRegister("a"); assertEquals(1, r.delete(Context.empty()).upTo("a")); assertEquals(1, r.state().context().upTo("a")); }
}
