package gossipkit.exercise.sets;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.sets.*;
import org.junit.jupiter.api.*;
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoryTest {
    SetReplica ann, ben;
    SetState old;
    @BeforeAll void phones() { ann = new ReplicatedSet("ann"); ben = new ReplicatedSet("ben"); }
    @Test @Order(1) void annAdds() { ann.add("milk"); old = ann.state(); assertTrue(ben.merge(old)); }
    @Test @Order(2) void benRemoves() { ben.remove("milk"); assertFalse(ben.elements().contains("milk")); }
    @Test @Order(3) void oldNews() { assertFalse(ben.merge(old)); assertEquals(0, ben.elements().size()); }
    @Test @Order(4) void annHears() { assertTrue(ann.merge(ben.state())); assertEquals(0, ann.elements().size()); }
}
