package gossipkit.exercise.sets;

import gossipkit.sets.*;
import org.junit.jupiter.api.*;
abstract class AbstractReplicaTest {
    protected SetReplica a, b;
    @BeforeEach void make(TestInfo info) { System.out.println("== " + info.getDisplayName()); a = new ReplicatedSet("a"); b = new ReplicatedSet("b"); }
    protected void sync() { a.merge(b.state()); b.merge(a.state()); }
}
