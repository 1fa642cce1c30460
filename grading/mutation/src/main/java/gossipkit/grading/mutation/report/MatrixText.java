package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.mutation.CheckKills;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.report.text.Paint;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kill matrix as text: a line for each mutant, a column for each item, in it the points that the mutant loses
 * there; then a line for each check.
 */
public final class MatrixText {

    public static final String NAMES_RULE = "first failure names the mutant's rule";

    private static final String NOTHING_LOST = ".";
    private static final String NOT_ASKED = "";

    private MatrixText() {}

    /** The whole matrix. */
    public static String of(KillMatrix matrix, Paint paint) {
        if (!matrix.hasScore()) {
            return errors(matrix, paint);
        }
        int width = matrix.mutants().stream()
                .mapToInt(result -> result.mutant().id().length())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        text.append("Mutants against checks, seed ").append(matrix.seed());
        text.append(matrix.seeds() > 1 ? " and the next " + (matrix.seeds() - 1) : "")
                .append("\n\n");
        text.append("  ")
                .append(" ".repeat(width))
                .append("  rule  score  ")
                .append(columns(matrix))
                .append("\n");
        matrix.mutants().forEach(result -> text.append(line(matrix, result, width, paint)));
        text.append("\n  columns: points lost, with any of the seeds, at ")
                .append(legend(matrix))
                .append(matrix.reference().lab().isImported() ? "\n\n" : "; B1 to B4 of mutants of the bonus only\n\n");
        text.append("  kills  check, and the mutants that only this check kills\n");
        matrix.checks().forEach(check -> text.append(line(check, paint)));
        text.append("\n");
        if (!matrix.reference().lab().rules().isEmpty()) {
            text.append("  " + NAMES_RULE + ": " + matrix.firstFailures()
                    + (matrix.reference().lab().guarantees().isEmpty() ? "" : " (guarantees are not run)") + "\n");
        }
        matrix.misleading()
                .forEach(result -> text.append("    " + result.mutant().id() + " " + result.firstFailureText() + "\n"));
        return text.append(summary(matrix, paint)).toString();
    }

    private static Stream<Item> items(KillMatrix matrix) {
        return matrix.reference().lab().items().stream();
    }

    private static String columns(KillMatrix matrix) {
        return items(matrix).map(item -> cell(item.task())).collect(Collectors.joining());
    }

    private static String legend(KillMatrix matrix) {
        return items(matrix).map(item -> item.task() + " " + item.id()).collect(Collectors.joining(", "));
    }

    private static String line(KillMatrix matrix, MutantResult result, int width, Paint paint) {
        String id = String.format("  %-" + width + "s", result.mutant().id());
        String figures = String.format("  %-4s  %5s  ", result.mutant().rule(), result.score());
        String cells = items(matrix).map(item -> cell(result, item, paint)).collect(Collectors.joining());
        return id + figures + cells + "  " + verdict(result, paint) + "\n";
    }

    private static String cell(MutantResult result, Item item, Paint paint) {
        if (item.bonus() && result.bonus().isEmpty()) {
            return cell(NOT_ASKED);
        }
        Points lost = result.lost().get(item);
        if (lost == null) {
            return paint.weak(cell(NOTHING_LOST));
        }
        boolean declared = item.id().equals(result.mutant().declared());
        return declared ? paint.strong(cell(lost)) : cell(lost);
    }

    private static String cell(Object content) {
        return String.format("%6s", content);
    }

    static String verdict(MutantResult result, Paint paint) {
        if (result.isKilledAsDeclared()) {
            return paint.good("KILLED by " + result.mutant().declared());
        } else if (result.status() == MutantResult.Status.KILLED) {
            return paint.bad("KILLED, but not by " + result.mutant().declared() + " with every seed");
        }
        return paint.bad(result.status().name());
    }

    private static String line(CheckKills check, Paint paint) {
        String line = String.format("  %5d  %s", check.kills().size(), check.check());
        if (check.kills().isEmpty()) {
            String reason =
                    check.rules().isEmpty() ? "" : ": needed, since it covers " + String.join(", ", check.rules());
            return paint.weak(line + reason) + "\n";
        }
        return check.alone().isEmpty()
                ? line + "\n"
                : line + ": " + paint.strong(String.join(", ", check.alone())) + "\n";
    }

    static String summary(KillMatrix matrix, Paint paint) {
        Score score = matrix.score();
        int generated = matrix.compiled().size() - score.of();
        String killed = score.killed() + " of " + score.of() + " killed";
        if (generated > 0) {
            killed = "generated mutants: " + generated + ", kept because the tests killed them; no longer killed: "
                    + (generated - matrix.killed() + score.killed())
                    + ". For a mutation score, run kit report --with-pit\n  written mutants: "
                    + (score.of() == 0 ? "none" : killed);
        }
        String reference = "the reference scores " + matrix.reference().score() + " of "
                + matrix.reference().maxScore();
        String bonus = ", bonus " + matrix.reference().bonus() + " of "
                + matrix.reference().bonusMax();
        String line =
                "  " + killed + "; " + reference + (matrix.reference().lab().isImported() ? "" : bonus);
        return (matrix.isAsDeclared() ? paint.good(line) : paint.bad(line)) + "\n" + errors(matrix, paint);
    }

    private static String errors(KillMatrix matrix, Paint paint) {
        return matrix.errors().stream().map(error -> paint.bad(error) + "\n").collect(Collectors.joining());
    }
}
