package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedRunsTest {

    private final List<String> playedFor = new ArrayList<>();

    @AfterEach
    void nothingIsBound() {
        Subject.bind(null, 1);
    }

    private static void bindASubject() {
        Subject.bind((type, arguments) -> null, 1);
    }

    private void judgeARunThatBlamesLeave(String... parts) {
        for (String part : parts) {
            SharedRuns.judge(part, "the run", () -> {
                playedFor.add(part);
                return Set.of("leave");
            });
        }
    }

    @Test
    void aRunIsPlayedAgainOnlyForThePartThatItBlames() {
        bindASubject();
        judgeARunThatBlamesLeave("join", "probe", "leave");

        assertThat(playedFor).containsExactly("join", "leave");
    }

    @Test
    void anotherSubjectPlaysItAgain() {
        bindASubject();
        judgeARunThatBlamesLeave("join");
        bindASubject();
        judgeARunThatBlamesLeave("probe");

        assertThat(playedFor).containsExactly("join", "probe");
    }

    @Test
    void withoutAGraderNothingIsShared() {
        Subject.bind(null, 1);
        judgeARunThatBlamesLeave("join", "probe");

        assertThat(playedFor).containsExactly("join", "probe");
    }
}
