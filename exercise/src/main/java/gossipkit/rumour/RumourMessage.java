package gossipkit.rumour;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What members send each other. */
public sealed interface RumourMessage {

    /**
     * "Have you heard?"
     *
     * @param rumours the news; copied, unmodifiable
     */
    record Push(List<Rumour> rumours) implements RumourMessage {
        /** @throws NullPointerException if anything is null */
        public Push {
            rumours = List.copyOf(rumours);
        }

        /** {@code Push[cake, soup]}. */
        @Override
        public String toString() {
            return "Push" + text(rumours.stream().map(Rumour::id).toList());
        }
    }

    /**
     * "I knew that already."
     *
     * @param ids of the rumours that were no news; copied, unmodifiable, sorted
     */
    record Known(Set<String> ids) implements RumourMessage {
        /** @throws NullPointerException if anything is null */
        public Known {
            ids = sorted(ids);
        }

        /** {@code Known[cake, soup]}. */
        @Override
        public String toString() {
            return "Known" + text(ids);
        }
    }

    /**
     * "This is what I have. What else is there?"
     *
     * @param held the ids of all rumours that the sender holds; copied, unmodifiable, sorted
     */
    record Pull(Set<String> held) implements RumourMessage {
        /** @throws NullPointerException if anything is null */
        public Pull {
            held = sorted(held);
        }

        /** {@code Pull[cake, soup]}. */
        @Override
        public String toString() {
            return "Pull" + text(held);
        }
    }

    private static String text(Collection<String> ids) {
        return ids.stream().map(Rumour::visible).toList().toString();
    }

    private static Set<String> sorted(Collection<String> ids) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(ids));
    }
}
