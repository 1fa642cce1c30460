package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {"//db/marks?password=owl", "//db/marks?user=me&Password=owl", "//me:owl@db/marks"})
    void aPasswordIsRefusedAndNotRepeated(String rest) {
        assertThatThrownBy(() -> new QueueAddress("jdbc:postgresql:" + rest))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("~/.pgpass")
                .hasMessageNotContaining("owl");
    }

    @Test
    void aPortAndAUserWithADomainAreNoPassword() {
        assertThat(new QueueAddress("jdbc:postgresql://db:5432/marks?user=me@campus"))
                .hasToString("jdbc:postgresql://db:5432/marks");
    }
}
