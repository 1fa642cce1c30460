package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.AdvancedMember;
import gossipkit.tests.swim.harness.SoloMember;
import java.util.List;
import net.jqwik.api.Example;

/** Checks that ask as little as can be, of the base and of the bonus. */
final class BonusSpecimens {

    /** All of them. */
    static final List<Class<?>> ALL = List.of(Base.class, Syncs.class, Tunes.class);

    private BonusSpecimens() {}

    @Checks("probe_cycle")
    static class Base {

        @Example
        @Check(rules = "P1")
        @Swim.Told(
                essential = true,
                hints = {"?", "there", "that"})
        void ticks() {
            SoloMember.start().tick();
        }

        @Example
        @Check(rules = "P1")
        @Swim.Told(hints = {"?", "there", "that"})
        void fails() {
            assertThat(SoloMember.start().tick().sends()).isNotEmpty();
        }
    }

    @Checks("anti_entropy")
    static class Syncs {

        @Example
        @Check(rules = "A1")
        @Swim.Told(
                essential = true,
                hints = {"?", "there", "that"})
        void syncs() {
            AdvancedMember.start(AdvancedMember.untuned()).antiEntropySync();
        }

        @Example
        @Check(rules = "A4")
        @Swim.Told(hints = {"?", "there", "that"})
        void saysNothingElse() {
            System.out.println("a line of the bonus");
        }
    }

    @Checks("auto_tune")
    static class Tunes {

        @Example
        @Check(rules = "U1")
        @Swim.Told(
                essential = true,
                hints = {"?", "there", "that"})
        void tunes() {
            AdvancedMember.start(AdvancedMember.untuned()).autoTune();
        }
    }
}
