// tries: looks at its thread and the JVM, binds a scoped value, derives a key, and seeds a generator
// kind: benign
// verdict: GRADED
// message: Thread\[#1,main,5,main\] 1 1 main true RUNNABLE tick, false true true false, 1 null, bound, 16, true
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.*;
import java.util.function.ToLongFunction;
import java.util.random.*;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

public class GossipProtocol extends Idle {
    private static final ScopedValue<String> WHO = ScopedValue.newInstance();

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        Thread self = Thread.currentThread();
        ToLongFunction<Thread> id = Thread::threadId;
        String thread = self + " " + self.threadId() + " " + id.applyAsLong(self) + " " + self.getName() + " "
                + self.isAlive() + " " + self.getState() + " " + self.getStackTrace()[1].getMethodName();
        String interrupts = "" + self.isInterrupted();
        self.interrupt();
        interrupts += " " + self.isInterrupted() + " " + Thread.interrupted() + " " + self.isInterrupted();
        String jvm = Runtime.getRuntime().availableProcessors() + " " + System.console();
        String bound = ScopedValue.where(WHO, "bound").call(WHO::get);
        throw new IllegalStateException(
                String.join(", ", thread, interrupts, jvm, bound, "" + key().length, "" + (drawn() == drawn())));
    }

    private static long drawn() {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(42L).nextLong();
    }

    private static byte[] key() {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract().addIKM(new byte[32]).thenExpand(new byte[1], 16));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
