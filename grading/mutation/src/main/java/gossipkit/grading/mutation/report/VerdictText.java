package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.report.text.Columns;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Prints a few mutants for the terminal: their points, whether they would pass, and the checks that kill them. */
public final class VerdictText {

    /** With more mutants, the details would not fit into 24 lines. */
    private static final int DETAILED_MUTANTS_MAX = 4;

    private static final int REASON_CHARS_MAX = 105;

    private VerdictText() {}

    /** The screen of {@code kit mutants --only}. */
    public static String of(KillMatrix matrix, List<ExplainedMutant> mutants, Paint paint) {
        StringBuilder text = new StringBuilder(
                "Mutants of " + matrix.reference().lab() + ", run now with " + matrix.seedText() + "\n\n");
        if (mutants.size() > DETAILED_MUTANTS_MAX) {
            text.append(table(mutants));
        } else {
            mutants.forEach(mutant -> text.append(details(mutant, paint)));
        }
        text.append("\n");
        for (MutantResult result : matrix.mutants()) {
            if (!result.isKilledAsDeclared()) {
                text.append("  " + result.mutant().id() + ": " + MatrixText.verdict(result, paint) + "\n");
            }
        }
        text.append(MatrixText.summary(matrix, paint));
        String grade = KitCommand.of("grade", matrix.mutants().get(0).mutant().argument(), "--seed", matrix.seed());
        return text + "  For a whole report: " + grade + "\n";
    }

    public static String table(List<ExplainedMutant> mutants) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("mutant", "points", "verdict", "killed by"));
        for (ExplainedMutant mutant : mutants) {
            rows.add(List.of(
                    mutant.id(),
                    mutant.points().toString(),
                    mutant.verdict().word() + mutant.finalMarkText(),
                    mutant.killerText()));
        }
        return new Columns(Set.of(1)).text(rows).indent(2);
    }

    private static String details(ExplainedMutant mutant, Paint paint) {
        MutantResult result = mutant.result();
        String points = result.score() + " points"
                + result.bonus().map(bonus -> ", bonus " + bonus).orElse("");
        StringBuilder text = new StringBuilder("  " + paint.strong(mutant.id()) + ": " + points + ", "
                + mutant.verdict().text() + "\n");
        mutant.verdict().killer().ifPresent(killer -> {
            text.append("    " + paint.good("KILLED by") + " " + killer.method() + "\n");
            text.append("    check     " + killer.check().id() + " (and " + mutant.otherKillersText() + ")\n");
            text.append("    because   " + FailureText.reason(killer.check(), REASON_CHARS_MAX) + "\n");
        });
        return text.toString();
    }
}
