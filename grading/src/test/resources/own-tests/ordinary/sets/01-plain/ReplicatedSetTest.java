package gossipkit.exercise.sets;

import static org.junit.jupiter.api.Assertions.*;
import java.util.Set;
import org.junit.jupiter.api.*;
public class ReplicatedSetTest {
    private ReplicatedSet a, b;
    @BeforeEach public void setUp() { a = new ReplicatedSet("a"); b = new ReplicatedSet("b"); }
    @AfterEach public void tearDown() { a = null; b = null; }
    @Test public void testAdd() { a.add("milk"); assertEquals(Set.of("milk"), a.elements()); }
    @Test public void testRemove() { a.add("milk"); b.merge(a.state()); b.remove("milk"); a.merge(b.state()); assertTrue(a.elements().isEmpty(), "should be empty"); }
    @Test public void testCounter() { a.increment(); a.increment(); b.decrement(); b.merge(a.state()); b.merge(a.state()); assertEquals(1, b.counter()); }
    @Test public void testNull() { assertThrows(NullPointerException.class, () -> a.add(null)); assertThrows(NullPointerException.class, () -> new ReplicatedSet(null)); }
}
