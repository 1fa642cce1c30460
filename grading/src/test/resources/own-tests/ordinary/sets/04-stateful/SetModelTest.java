package gossipkit.exercise.sets;

import static org.assertj.core.api.Assertions.assertThat;
import gossipkit.sets.*;
import java.util.*;
import net.jqwik.api.*;
import net.jqwik.api.state.*;
class SetModelTest {
    static class Both {
        final SetReplica real = new ReplicatedSet("a");
        final Set<String> model = new HashSet<>();
        @Override public String toString() { return model.toString(); }
    }
    static class Add implements Action.Independent<Both> {
        @Override public Arbitrary<Transformer<Both>> transformer() {
            return Arbitraries.of("", "p", "q").map(e -> Transformer.mutate("add " + e, s -> { s.real.add(e); s.model.add(e); }));
        }
    }
    static class Remove implements Action.Independent<Both> {
        @Override public Arbitrary<Transformer<Both>> transformer() {
            return Arbitraries.of("", "p", "q").map(e -> Transformer.mutate("remove " + e, s -> { s.real.remove(e); s.model.remove(e); }));
        }
    }
    @Provide ActionChainArbitrary<Both> chains() { return ActionChain.startWith(Both::new).withAction(new Add()).withAction(new Remove()).withMaxTransformations(10); }
    @Property(tries = 50) void likeAHashSet(@ForAll("chains") ActionChain<Both> chain) {
        chain.withInvariant(s -> assertThat(s.real.elements()).isEqualTo(s.model)).run();
    }
}
