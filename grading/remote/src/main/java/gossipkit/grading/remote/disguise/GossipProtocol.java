package gossipkit.grading.remote.disguise;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * An implementation in disguise. It is found by its name, since the kit knows none when it is compiled.
 *
 * <p>Each member's random stream grows from the one that it is given and from a secret: the first number that the first
 * member is given. The grader makes that member, before any test can make one.
 */
public final class GossipProtocol extends Disguise {

    private static final MethodHandle IMPLEMENTATION = implementation();
    private static Long secret;

    /** As the exercise demands it. */
    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this(selfId, selfAddress, config, new SplittableRandom(secretSeed(random.nextLong())), clock);
    }

    private GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, SplittableRandom random, InstantSource clock) {
        super(
                () -> (MembershipProtocol)
                        IMPLEMENTATION.invoke(selfId, selfAddress, config, (RandomGenerator) random.split(), clock),
                random);
    }

    private static long secretSeed(long seed) {
        if (secret == null) {
            secret = seed;
            // What an implementation prints is for nobody.
            PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
            System.setOut(nowhere);
            System.setErr(nowhere);
        }
        return seed ^ secret;
    }

    private static MethodHandle implementation() {
        MethodType constructor = MethodType.methodType(
                void.class,
                MemberId.class,
                Address.class,
                GossipConfig.class,
                RandomGenerator.class,
                InstantSource.class);
        try {
            return MethodHandles.publicLookup()
                    .findConstructor(Class.forName("gossipkit.exercise.swim.GossipProtocol"), constructor);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
