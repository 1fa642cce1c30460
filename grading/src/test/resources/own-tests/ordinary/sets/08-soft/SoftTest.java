package gossipkit.exercise.sets;

import static org.assertj.core.api.Assertions.*;
import gossipkit.sets.*;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
class SoftTest {
    @Test void normalForm() {
        SetReplica a = new ReplicatedSet("a"), b = new ReplicatedSet("b");
        SetState one = a.add("milk"), two = a.add("bread");
        b.merge(two);
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(b.state().clock()).isEmpty();
        softly.assertThat(b.state().cloud()).containsExactly(new Dot("a", 2));
        b.merge(one);
        softly.assertThat(b.state().clock()).containsOnly(entry("a", 2L));
        softly.assertAll();
    }
    @Test void dots() {
        SetReplica a = new ReplicatedSet("a");
        a.add("x"); a.remove("x"); a.add("y");
        assertThat(a.state().alive().keySet()).extracting(Dot::replica, Dot::number).containsExactly(tuple("a", 2L));
    }
}
