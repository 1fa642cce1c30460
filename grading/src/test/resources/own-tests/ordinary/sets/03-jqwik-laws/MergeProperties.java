package gossipkit.exercise.sets;

import static org.assertj.core.api.Assertions.*;
import gossipkit.sets.*;
import java.util.*;
import net.jqwik.api.*;
import net.jqwik.api.statistics.Statistics;
class MergeProperties {
    record Op(boolean add, String element) {}
    @Provide Arbitrary<List<Op>> ops() {
        return Combinators.combine(Arbitraries.of(true, false), Arbitraries.of("x", "y", "z")).as(Op::new).list().ofMaxSize(6);
    }
    private static SetReplica run(String id, List<Op> ops) {
        SetReplica r = new ReplicatedSet(id);
        ops.forEach(op -> { if (op.add()) r.add(op.element()); else r.remove(op.element()); });
        return r;
    }
    @Property(tries = 100) @Label("merge is commutative")
    void commutative(@ForAll("ops") List<Op> left, @ForAll("ops") List<Op> right) {
        Statistics.label("size").collect(left.size());
        SetReplica a = run("a", left), b = run("b", right);
        SetState before = a.state();
        a.merge(b.state());
        b.merge(before);
        assertThat(a.state()).isEqualTo(b.state());
        assertThat(a.merge(before)).isFalse();
    }
}
