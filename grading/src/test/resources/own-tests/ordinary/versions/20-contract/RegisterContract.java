package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import org.junit.jupiter.api.Test;
interface RegisterContract {
    Register create(String id);
    @Test default void overwrite() { Register r = create("a"); r.write(r.write(Context.empty(), Bytes.utf8("x")), Bytes.utf8("y")); assertEquals(java.util.List.of(Bytes.utf8("y")), r.read().values()); }
    @Test default void nullChangesNothing() {
        Register r = create("a");
        try { r.write(Context.empty(), null); fail("no exception"); } catch (NullPointerException expected) { }
        assertEquals(RegisterState.empty(), r.state());
    }
}
