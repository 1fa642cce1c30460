package gossipkit.tests.swim;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;

/** The members that count, ALIVE or SUSPECT, and what follows from their number. */
public final class Active {

    /** G2: a queued update is sent this many times {@link #sizeFactor}. */
    public static final int SENDS_PER_SIZE_FACTOR = 3;

    private Active() {}

    /** Whether a member in that state counts. */
    public static boolean is(MemberState state) {
        return state == MemberState.ALIVE || state == MemberState.SUSPECT;
    }

    /** {@code ceil(log2(n + 1))} for a member that counts so many others. */
    public static int sizeFactor(int others) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(others + 1);
    }

    /** T2: how long a suspect may take to refute, at a member that counts so many others. */
    public static Duration suspicionTime(SoloMember member, int others) {
        return suspicionTime(member.config(), others);
    }

    /** T2: how long a suspect may take to refute with those settings. */
    public static Duration suspicionTime(GossipConfig config, int others) {
        return config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * sizeFactor(others));
    }
}
