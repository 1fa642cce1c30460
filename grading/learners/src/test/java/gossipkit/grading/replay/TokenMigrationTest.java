package gossipkit.grading.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.Token;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenMigrationTest {

    private static final String CURRENT = "leave.current";
    private static final List<WithdrawnCheck> WITHDRAWN = List.of(
            new WithdrawnCheck("swim", "leave.old-name", Optional.of(CURRENT), "renamed"),
            new WithdrawnCheck("swim", "leave.narrow", Optional.of(CURRENT), "it was too narrow"),
            new WithdrawnCheck("swim", "leave.unfair", Optional.empty(), "no rule demands it"),
            new WithdrawnCheck("seal", "leave.elsewhere", Optional.of(CURRENT), "renamed"));

    @Checks("leave")
    static final class Current {

        @Check(rules = "L1")
        void current(int number) {
            throw new AssertionError("only its name and parameters matter: " + number);
        }
    }

    private static Optional<TokenMigration> of(Object run) {
        return TokenMigration.of(run.toString(), Swim.checks(Current.class), WITHDRAWN);
    }

    @Test
    void whatThisKitAcceptsOrNeverHadIsLeftAlone() {
        assertThat(List.of(CURRENT, new Token(CURRENT, 5, "[3]"), "leave.unknown", "leave.elsewhere"))
                .allSatisfy(run -> assertThat(of(run)).isEmpty());
    }

    @Test
    void aRenamedCheckReplaysTheSameArguments() {
        assertThat(of(new Token("leave.old-name", 5, "[3]")).orElseThrow().run())
                .isEqualTo(new Token(CURRENT, 5, "[3]").toString());
    }

    @Test
    void argumentsThatMeanSomethingElseAreNotReplayed() {
        assertThat(of(new Token("leave.narrow", 5, "[3]")))
                .contains(new TokenMigration(
                        CURRENT,
                        Optional.of(5L),
                        "the check leave.narrow was withdrawn (it was too narrow): running leave.current with seed 5"
                                + " instead"));
    }

    @Test
    void aCheckWithOtherParametersRunsWithTheSeedOfTheToken() {
        TokenMigration run = of(new Token(CURRENT, 9, "[3,true]")).orElseThrow();

        assertThat(run.run()).isEqualTo(CURRENT);
        assertThat(run.seed()).contains(9L);
        assertThat(run.notice()).contains("has changed since this token was made");
    }

    @Test
    void withoutASuccessorTheReasonIsTold() {
        assertThatThrownBy(() -> of(new Token("leave.unfair", 1, "[]")))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("leave.unfair was withdrawn (no rule demands it)");
    }

    @Test
    void everyWithdrawnCheckOfTheFlagshipLeadsToACheckOfThisKit() {
        CheckCatalogue checks = CheckCatalogue.of(Swim.LAB);

        assertThat(WithdrawnCheck.all())
                .filteredOn(
                        check -> check.lab().equals("swim") && check.successor().isPresent())
                .isNotEmpty()
                .allSatisfy(check -> assertThat(TokenMigration.of(new Token(check.id(), 1, "[]").toString(), checks))
                        .map(run -> run.run().split("~")[0])
                        .isEqualTo(check.successor()));
    }
}
