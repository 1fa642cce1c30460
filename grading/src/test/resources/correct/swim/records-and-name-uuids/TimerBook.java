package gossipkit.exercise.swim;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import gossipkit.swim.MemberId;
import java.util.Optional;
import java.util.TreeMap;

final class TimerBook {

    sealed interface Purpose {}

    record AskRelays(long seq) implements Purpose {}

    record EndPeriod(long seq) implements Purpose {}

    record EndSuspicion(MemberId suspect) implements Purpose {}

    private final TreeMap<String, Purpose> open = new TreeMap<>();
    private long drawn;

    String drawName() {
        return UUID.nameUUIDFromBytes(Long.toString(++drawn).getBytes(StandardCharsets.UTF_8)).toString();
    }

    String enter(Purpose purpose) {
        String name = drawName();
        open.put(name, purpose);
        return name;
    }

    Optional<Purpose> take(String name) {
        return Optional.ofNullable(open.remove(name));
    }

    void strike(String name) {
        open.remove(name);
    }
}
