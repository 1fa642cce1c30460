package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourMessage;
import gossipkit.seal.Sealed;
import gossipkit.sets.SetState;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports print API types with their own {@code toString}, so that must not hide a value. */
class EmptyValuesTest {

    private static final Bytes EMPTY = Bytes.of();

    @Test
    void emptyBytesAreQuoted() {
        assertThat(new Read(List.of(EMPTY), Context.empty())).hasToString("[\"\"] {}");
        assertThat(new Entry(1, Optional.of(EMPTY))).hasToString("\"\"@1");
        assertThat(new Sealed("ann", 1, 0, EMPTY, EMPTY)).hasToString("ann:1 \"\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void blankTextsAreQuoted(String blank) {
        Rumour rumour = new Rumour(blank, Instant.EPOCH, "text");

        assertThat(List.of(
                        new RumourMessage.Push(List.of(rumour)),
                        new RumourMessage.Known(Set.of(blank)),
                        new RumourMessage.Pull(Set.of(blank)),
                        new RumourAction.Deliver(rumour),
                        new SetState(Map.of(), Map.of(blank, 1L), Set.of(), Map.of(), Map.of())))
                .allMatch(value -> value.toString().contains('"' + blank + '"'));
    }
}
