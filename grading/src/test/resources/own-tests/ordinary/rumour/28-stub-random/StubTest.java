package gossipkit.exercise.rumour;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import org.assertj.core.api.*;
import org.junit.jupiter.api.Test;
class StubTest implements WithAssertions {
    static class Counting extends Random { int calls; Counting() { super(5); } @Override protected int next(int bits) { calls++; return super.next(bits); } }
    @Test void answersPullWithAtMostMax() {
        Rumours ann = new RumourProtocol(RumourSettings.defaults().withMaxRumours(2), new Counting(), Clock.fixed(Instant.EPOCH, ZoneId.of("UTC")));
        for (String id : "a b c".split(" ")) ann.publish(new Rumour(id, Instant.MAX, id.toUpperCase()));
        Condition<Rumour> upper = new Condition<>(r -> r.text().equals(r.id().toUpperCase()), "as it came");
        assertThat(ann.handleMessage(new Address("bob", 1), new RumourMessage.Pull(Set.of())))
            .singleElement().asInstanceOf(InstanceOfAssertFactories.type(RumourAction.Send.class))
            .satisfies(s -> assertThat(((RumourMessage.Push) s.message()).rumours()).hasSize(2).are(upper));
    }
}
