package gossipkit.tests.quorum.history;

import gossipkit.quorum.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A move that configures a whole "quorum" history, wherever it stands. Of two of one type, the first counts. */
public sealed interface Setting extends Move {

    /** The group size n, and the number f of tolerated faults. The default is 4 and 1. */
    record Size(int members, int faults) implements Setting {

        static final Size USUAL = new Size(4, 1);

        private static final int SMALL_MAX = 10;

        /** A group of this size, with the usual name, addresses and limits. */
        public Group usualGroup() {
            return new GroupSetup(List.of(this)).group();
        }

        @Override
        public List<Move> simpler() {
            List<Move> all = new ArrayList<>();
            for (int fewer = USUAL.members; fewer <= Math.min(SMALL_MAX, Math.max(USUAL.members, members)); fewer++) {
                for (int failing = Math.min(1, faults); failing <= faults && 3 * failing < fewer; failing++) {
                    all.add(new Size(fewer, failing));
                }
            }
            all.remove(this);
            return all;
        }

        /** Normalises member numbers that wrap around, so that they still mean one member after the group shrinks. */
        @Override
        public List<UnaryOperator<Move>> tamings() {
            return List.of(move ->
                    move.renumbering(member -> member < 0 ? member : Math.floorMod(member - 1, members) + 1));
        }

        @Override
        public Optional<String> awkward() {
            return Optional.of("a group other than n = 4, f = 1");
        }
    }

    /** The members get {@link GroupSetup#AWKWARD_ADDRESSES}, starting at the index {@code first}. */
    record AwkwardAddresses(int first) implements Setting {

        @Override
        public Optional<String> awkward() {
            return Optional.of("addresses that look alike, or a group name with special characters");
        }
    }

    /** Rotates the list {@code group.members()}. Each member keeps its number and address. */
    record Rotation(int places) implements Setting {

        @Override
        public Optional<String> awkward() {
            return Optional.of("another order of group.members()");
        }
    }

    record MaxBroadcasts(int limit) implements Setting {

        @Override
        public List<Move> simpler() {
            return lower(limit).<Move>mapToObj(MaxBroadcasts::new).toList();
        }

        @Override
        public Optional<String> awkward() {
            return limit == Integer.MAX_VALUE ? Optional.of("maxBroadcasts = Integer.MAX_VALUE") : Optional.empty();
        }
    }

    record MaxPayload(int bytes) implements Setting {

        @Override
        public Optional<String> awkward() {
            return Optional.of("maxPayload = " + bytes);
        }
    }

    /** The certificate of the member under test. */
    record OwnCertificate(Credential credential) implements Setting {

        @Override
        public Optional<String> awkward() {
            return credential.awkward();
        }
    }

    /** In a {@link Storm}, the number of faulty members that do not lie, but whose certificates lapse. */
    record Lapsing(int members) implements Setting {}

    private static IntStream lower(int limit) {
        return IntStream.of(1, 2).filter(tame -> tame < limit);
    }
}
