package gossipkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EventQueueTest {

    private final EventQueue queue = new EventQueue();

    private Event add(long atMillis, long order) {
        Event event = new Event() {
            @Override
            void happen(Host host) {}
        };
        event.place(atMillis, order);
        queue.add(event);
        return event;
    }

    @Test
    void givesEventsByTimeAndOrderButNoneLaterThanAsked() {
        Event last = add(9, 1);
        Event second = add(5, 3);
        Event first = add(5, 2);

        assertThat(queue.pollUntil(4)).isNull();
        assertThat(queue.pollUntil(8)).isSameAs(first);
        assertThat(queue.pollUntil(8)).isSameAs(second);
        assertThat(queue.pollUntil(8)).isNull();
        assertThat(queue.pollUntil(9)).isSameAs(last);
    }

    @Test
    void refusesThePast() {
        add(7, 1);
        queue.pollUntil(7);

        assertThatThrownBy(() -> add(6, 2)).isInstanceOf(IllegalArgumentException.class);
    }
}
