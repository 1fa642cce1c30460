package gossipkit.exercise.swim;

import gossipkit.swim.MemberUpdate;
import java.time.Duration;
import java.util.function.Consumer;

interface Suspicions {

    void begin(Belief suspicion, Duration timeout, Consumer<Outbox> death, Outbox out);

    default void probeFailed(MemberUpdate claim, Outbox out) {}

    default void end(MemberUpdate claim) {}
}
