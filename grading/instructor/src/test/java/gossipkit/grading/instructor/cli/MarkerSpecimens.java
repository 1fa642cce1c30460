package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import java.time.InstantSource;
import java.util.Random;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Test;

/** Hidden checks whose arguments can be searched for. */
@Checks("bootstrap")
final class MarkerSpecimens {

    @Test
    void ordinary() {
        tick("planted1");
    }

    @Check(rules = "M6")
    @Swim.Told(hints = {"one", "two", "three"})
    @Example
    void generated() {
        tick("planted2");
    }

    private static void tick(String name) {
        Subject.make(
                        MembershipProtocol.class,
                        new MemberId(name),
                        Address.parse("10.0.0.1:7946"),
                        GossipConfig.defaults(),
                        new Random(1),
                        InstantSource.system())
                .tick();
    }

    @Checks("bootstrap")
    static final class Broken {
        @Check(rules = "M6")
        @Swim.Told(hints = {"one", "two", "three"})
        @Example
        void parses() {
            Integer.parseInt("planted3");
        }
    }
}
