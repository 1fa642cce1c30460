package gossipkit.grading.replay;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import java.util.List;
import java.util.Optional;

/**
 * Translates a token or check name of an earlier release into a run that {@code kit replay} can repeat.
 *
 * @param run a token or check name of this kit
 * @param seed the seed of the old token, if {@code run} is a check name that stands in for it
 * @param notice tells the user what runs instead
 */
public record TokenMigration(String run, Optional<Long> seed, String notice) {

    /** Empty if the run needs no translation. Throws a {@link UsageError} if its check is gone, with no successor. */
    public static Optional<TokenMigration> of(String run, CheckCatalogue checks) {
        return of(run, checks, WithdrawnCheck.all());
    }

    static Optional<TokenMigration> of(String run, CheckCatalogue checks, List<WithdrawnCheck> withdrawn) {
        Optional<Token> token = run.indexOf(Token.SEPARATOR) < 0 ? Optional.empty() : Optional.of(Token.parse(run));
        String id = token.map(Token::checkId).orElse(run);
        Optional<CheckInfo> current = checks.check(id);
        if (current.isPresent()) {
            return token.filter(old -> !fits(old, current.get()))
                    .map(old -> runCheckAnew(id, token, "the check " + id + " has changed since this token was made"));
        }
        return withdrawn.stream()
                .filter(check ->
                        check.lab().equals(checks.lab().id()) && check.id().equals(id))
                .findFirst()
                .map(check -> onSuccessor(check, token, checks));
    }

    private static TokenMigration onSuccessor(WithdrawnCheck check, Optional<Token> token, CheckCatalogue checks) {
        String what = "the check " + check.id()
                + (check.isRenamed() ? " was renamed" : " was withdrawn (" + check.reason() + ")");
        CheckInfo successor = check.successor()
                .flatMap(checks::check)
                .orElseThrow(() -> new UsageError(what + ", and no check replaces it: grade again for new tokens"));
        return token.filter(old -> check.isRenamed() && fits(old, successor))
                .map(old -> new Token(successor.id(), old.seed(), old.sample()))
                .map(renamed -> new TokenMigration(
                        renamed.toString(), Optional.empty(), what + ": replaying the run on " + successor.id()))
                .orElseGet(() -> runCheckAnew(successor.id(), token, what));
    }

    /** The token's arguments do not fit the check, so the check must find a failing run of its own. */
    private static TokenMigration runCheckAnew(String id, Optional<Token> token, String why) {
        String seed = token.map(old -> " with seed " + old.seed()).orElse("");
        return new TokenMigration(id, token.map(Token::seed), why + ": running " + id + seed + " instead");
    }

    /** Whether the check takes the arguments of that token. */
    public static boolean fits(Token token, CheckInfo check) {
        try {
            SampleJson.read(token.sample(), check);
            return true;
        } catch (UsageError otherParameters) {
            return false;
        }
    }
}
