package gossipkit.grading.core.imported;

import gossipkit.grading.core.engine.Diagnosis;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.remote.testrunner.CheckAnswer.Rows;
import java.util.Optional;

/**
 * Gives partial credit to a parameterised check whose rows each earn points. Rows may come from the submission, as the
 * constants of an enum do, so lab.yaml says how many there must be.
 */
public final class RowCredit {

    private RowCredit() {}

    /** Adds to the diagnosis how many rows still earn points. A check with the wrong number of rows fails. */
    static Optional<Diagnosis> addTo(Optional<Diagnosis> found, CheckInfo check, Rows rows) {
        Optional<Integer> expectedRows = check.lab().weights().rows(check.id());
        if (expectedRows.isEmpty() || found.isEmpty() && rows.ended() == expectedRows.get()) {
            return found;
        }
        int expected = expectedRows.get();
        Diagnosis why = found.orElseGet(() -> new Diagnosis(
                Outcome.FAILED, Failure.of("the test has the wrong number of rows"), "rows", Optional.empty()));
        int earning = earningIn(rows, expected);
        String note = "rows that count: " + earning + " of " + expected
                + (rows.ended() == expected
                        ? ""
                        : " (" + rows.ended() + " ran, but byRow in lab.yaml expects " + expected + ")");
        return Optional.of(
                new Diagnosis(why.outcome(), why.failure().withNote(note).withRows(earning), why.kind(), why.fault()));
    }

    /** How many rows of a failed check earn points. If all have passed, the code around them has failed, and none does. */
    public static int earningIn(Rows rows, int expected) {
        return rows.ended() > expected || rows.passed() == expected ? 0 : rows.passed();
    }
}
