package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.diagram.Diagram;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallStoryTest {

    private interface Register {

        void write(int value);

        Object state();

        void merge(Object state);

        boolean learn(Object state);

        void write(Object seen, int value);

        Object values();
    }

    @Test
    void whatOneReturnsAndAnotherIsGivenIsAnArrowAfterTheCallThatMadeIt() throws Exception {
        CallStory story = new CallStory();
        Object state = Optional.of(7);
        story.add("a", Register.class.getDeclaredMethod("write", int.class), new Object[] {7}, null);
        story.add("a", Register.class.getDeclaredMethod("state"), null, state);
        story.add("b", Register.class.getDeclaredMethod("merge", Object.class), new Object[] {state}, null);

        assertThat(drawn(story)).isEqualTo("""
                call  a           b
                   1  o           |       write(7)
                   2  o           |       state() -> Optional[7]
                   3  |--merge--->o       Optional[7]""");
    }

    @Test
    void aSetLooksTheSameWhateverItsOrder() throws Exception {
        CallStory story = new CallStory();
        Object values = new LinkedHashSet<>(List.of("milk", "bread"));
        story.add("a", Register.class.getDeclaredMethod("values"), null, values);

        assertThat(drawn(story)).endsWith("values() -> [bread, milk]");
    }

    @Test
    void anArrowTellsWhatCameOfTheCallAndAnotherLineWhatElseWasGiven() throws Exception {
        CallStory story = new CallStory();
        Object state = Optional.of(7);
        story.add("a", Register.class.getDeclaredMethod("state"), null, state);
        story.add("b", Register.class.getDeclaredMethod("learn", Object.class), new Object[] {state}, true);
        story.add(
                "b", Register.class.getDeclaredMethod("write", Object.class, int.class), new Object[] {state, 8}, null);

        assertThat(drawn(story)).isEqualTo("""
                call  a           b
                   1  o           |       state() -> Optional[7]
                   2  |--learn--->o       Optional[7] -> true
                   3  |--write--->|       Optional[7]
                   3  |           o       write(Optional[7], 8)""");
    }

    @Test
    void whoReturnedSomethingLastHasSentIt() throws Exception {
        CallStory story = new CallStory();
        Object constant = Optional.empty();
        story.add("a", Register.class.getDeclaredMethod("state"), null, constant);
        story.add("b", Register.class.getDeclaredMethod("state"), null, constant);
        story.add("c", Register.class.getDeclaredMethod("merge", Object.class), new Object[] {constant}, null);

        assertThat(drawn(story)).contains("|           |--merge--->o");
    }

    @Test
    void aNewObjectWithTheNameOfAnotherIsTold() throws Exception {
        CallStory story = new CallStory();
        story.made("a");
        story.add("a", Register.class.getDeclaredMethod("write", int.class), new Object[] {7}, null);
        story.made("a");
        story.add("a", Register.class.getDeclaredMethod("state"), null, Optional.empty());

        assertThat(drawn(story)).isEqualTo("""
                call  a
                   1  o           write(7)
                   2  *           a new object takes its place
                   2  o           state() -> Optional.empty""");
    }

    @Test
    void aCollectionIsShownAsItWasWhenItWasReturned() throws Exception {
        CallStory story = new CallStory();
        List<Integer> values = new ArrayList<>(List.of(7));
        story.add("a", Register.class.getDeclaredMethod("values"), null, values);
        values.clear();

        assertThat(drawn(story)).endsWith("values() -> [7]");
    }

    private static String drawn(CallStory story) {
        return Diagram.of(story.story(), Optional.empty()).orElseThrow().text().stripIndent();
    }
}
