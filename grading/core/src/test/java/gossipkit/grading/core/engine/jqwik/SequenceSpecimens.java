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
import net.jqwik.api.stateful.Action;
import net.jqwik.api.stateful.ActionSequence;

/** The older kind of stateful testing. */
@Checks("overwrite")
public class SequenceSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void actionSequence(@ForAll("actionSequenceValues") ActionSequence<Register> value) {
        value.run(Claim.register());
    }

    @Provide
    Arbitrary<ActionSequence<Register>> actionSequenceValues() {
        return Arbitraries.sequences(Arbitraries.integers().between(1, 99).map(Overwrite::new))
                .ofSize(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void sequenceInvariant(@ForAll("sequenceInvariantValues") ActionSequence<Register> value) {
        value.withInvariant(register -> assertThat(register.read().values()).hasSize(1))
                .run(Claim.register());
    }

    @Provide
    Arbitrary<ActionSequence<Register>> sequenceInvariantValues() {
        return Arbitraries.sequences(Arbitraries.integers().between(1, 99).map(Write::new))
                .ofSize(3);
    }

    record Overwrite(int number) implements Action<Register> {
        @Override
        public Register run(Register register) {
            Claim.checkOn(register, number);
            return register;
        }
    }

    record Write(int number) implements Action<Register> {
        @Override
        public Register run(Register register) {
            Claim.overwrite(register, number);
            return register;
        }
    }
}
