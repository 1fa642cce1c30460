package gossipkit.exercise.sets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import gossipkit.sets.*;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
class DeltaTest {
    static Stream<Arguments> calls() {
        return Stream.of(
            arguments(named("add again", (Function<SetReplica, SetState>) r -> r.add("milk")), "alive {a:3=milk} clock {a=1} cloud [a:3]"),
            arguments(named("remove", (Function<SetReplica, SetState>) r -> r.remove("bread")), "cloud [a:2]"),
            arguments(named("remove absent", (Function<SetReplica, SetState>) r -> r.remove("salt")), "nothing"),
            arguments(named("increment", (Function<SetReplica, SetState>) SetReplica::increment), "increments {a=1}"));
    }
    @ParameterizedTest(name = "{index}: {0} gives {1}")
    @MethodSource("calls")
    void delta(Function<SetReplica, SetState> call, String expected) {
        SetReplica a = new ReplicatedSet("a");
        a.add("milk");
        a.add("bread");
        assertEquals(expected, call.apply(a).toString());
    }
}
