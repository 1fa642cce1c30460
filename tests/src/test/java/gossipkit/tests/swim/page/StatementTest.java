package gossipkit.tests.swim.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StatementTest {

    /** A report would silently fall back on the words of the failing property. */
    @ParameterizedTest
    @EnumSource
    void eachStatementHasItsWordsInLabYaml(Statement statement) {
        assertThat(Path.of("src/main/resources/gossipkit/tests/swim/lab.yaml"))
                .content()
                .contains(" " + statement.id + ":");
    }
}
