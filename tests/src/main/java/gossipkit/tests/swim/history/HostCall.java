package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.QueryJudge.NullCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A step of a SWIM history in which the application calls the member, such as bootstrap, leave or a query. */
sealed interface HostCall extends Move {

    /** The keys of metadata: two usual ones, and then awkward ones. */
    enum Key {
        ROLE("role"),
        ZONE("zone"),
        EMPTY(""),
        ROLE_IN_OTHER_CASE("Role"),
        SEPARATORS("a=b, c");

        private final String text;

        Key(String text) {
            this.text = text;
        }
    }

    /** The values of metadata: the usual ones, and then awkward ones. */
    enum Value {
        A("a"),
        B("b"),
        EMPTY(""),
        SPACES(" A "),
        BULK(ClaimFactory.BULK);

        private final String text;

        Value(String text) {
            this.text = text;
        }
    }

    record Update(Key key, Value value) implements HostCall {

        @Override
        public void play(Player player) {
            player.watched().updateMetadata(key.text, value.text);
        }

        @Override
        public List<Move> simpler() {
            Stream<Move> keys = Stream.of(Key.ROLE, Key.ZONE)
                    .takeWhile(other -> other != key)
                    .map(other -> new Update(other, value));
            Stream<Move> values = Stream.of(Value.A, Value.B)
                    .takeWhile(other -> other != value)
                    .map(other -> new Update(key, other));
            return Stream.concat(keys, values).toList();
        }

        /** Simplifies all equal keys or values together, since the failure may need them to be equal. */
        @Override
        public List<UnaryOperator<Move>> tamings() {
            return List.of(
                    move -> move instanceof Update one && one.key == key ? new Update(Key.ROLE, one.value) : move,
                    move -> move instanceof Update one && one.value == value ? new Update(one.key, Value.A) : move);
        }

        @Override
        public Optional<String> awkward() {
            if (value.compareTo(Value.B) > 0) {
                return Optional.of(
                        value == Value.BULK ? ClaimFactory.BULK_IN_WORDS : "the value \"" + value.text + "\"");
            }
            return Optional.of("the key \"" + key.text + "\"").filter(text -> key.compareTo(Key.ZONE) > 0);
        }
    }

    /** Calls updateMetadata once for each of several different keys. */
    record Updates(int keys) implements HostCall {

        @Override
        public void play(Player player) {
            IntStream.range(0, keys).forEach(key -> player.watched().updateMetadata("key" + key, "a"));
        }

        @Override
        public List<Move> simpler() {
            return CountShrinker.fewer(keys, Updates::new);
        }

        @Override
        public Optional<String> awkward() {
            return CountShrinker.many(keys, "keys");
        }
    }

    /** Calls bootstrap with {@code seeds} contact addresses, from peer {@code firstSeed} on, each once or twice. */
    record Bootstrap(int firstSeed, boolean twice, int seeds) implements HostCall {

        @Override
        public void play(Player player) {
            List<Address> once = IntStream.range(firstSeed, firstSeed + seeds)
                    .mapToObj(seed -> player.peers().peer(seed).address())
                    .toList();
            List<Address> all = new ArrayList<>(once);
            all.addAll(twice ? once : List.of());
            player.watched().bootstrap(all);
        }

        @Override
        public List<Move> simpler() {
            List<Move> forms =
                    new ArrayList<>(CountShrinker.fewer(seeds, fewer -> new Bootstrap(firstSeed, twice, fewer)));
            forms.add(new Bootstrap(firstSeed, false, seeds));
            forms.add(new Bootstrap(Math.max(2, firstSeed), twice, seeds));
            return forms;
        }

        @Override
        public Optional<String> awkward() {
            if (twice) {
                return Optional.of("a seed that is listed twice");
            }
            return firstSeed == SELF
                    ? Optional.of("the member's own address as a seed")
                    : CountShrinker.many(seeds, "seeds");
        }
    }

    record Leave() implements HostCall {

        @Override
        public void play(Player player) {
            player.watched().leave();
        }
    }

    /** Calls all query methods, with the peer {@code about} where they take an id. */
    record Query(int about) implements HostCall {

        @Override
        public void play(Player player) {
            player.queries().ask(player.peers().peer(about));
        }
    }

    record PassNull(NullCall call) implements HostCall {

        @Override
        public void play(Player player) {
            player.queries().passNull(call, Peer.gossip(player.peers().takeClaims()));
        }
    }
}
