package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.Chain;
import net.jqwik.api.state.Transformer;

/** Chains of actions and of states. */
@Checks("overwrite")
public class StatefulSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void actionChain(@ForAll("actionChainValues") ActionChain<Register> value) {
        value.run();
    }

    @Provide
    Arbitrary<ActionChain<Register>> actionChainValues() {
        return ActionChain.startWith(Claim::register)
                .withAction(Action.<Register>builder()
                        .describeAs("overwrite")
                        .justMutate(register -> Claim.checkOn(register, "new")))
                .withMaxTransformations(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void chainInvariant(@ForAll("dependentWrites") ActionChain<Register> chain) {
        chain.withInvariant(register -> assertThat(register.read().values()).hasSizeLessThan(2))
                .run();
    }

    @Provide
    Arbitrary<ActionChain<Register>> dependentWrites() {
        Action.Dependent<Register> write =
                state -> Arbitraries.of(7, state.read().values().size())
                        .map(n -> Transformer.mutate("write " + n, register -> Claim.overwrite(register, n)));
        return ActionChain.startWith(Claim::register).withAction(write).withMaxTransformations(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void stateChain(@ForAll("stateChainValues") Chain<Integer> value) {
        value.forEach(Claim::check);
    }

    @Provide
    Arbitrary<Chain<Integer>> stateChainValues() {
        return Chain.startWith(() -> 1)
                .withTransformation(state -> Arbitraries.just(Transformer.transform("double", n -> 2 * n)))
                .withMaxTransformations(3);
    }
}
