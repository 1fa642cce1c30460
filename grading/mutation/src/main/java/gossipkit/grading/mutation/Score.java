package gossipkit.grading.mutation;

import gossipkit.grading.report.html.Share;

/**
 * A mutation score.
 *
 * @param killed how many were noticed
 * @param of how many count
 */
public record Score(int killed, int of) {

    /** In percent with one decimal, rounded down: only all is 100.0. */
    public String percent() {
        return of == 0 ? "0.0" : Share.percent(killed, of);
    }

    /** With both numbers: {@code 52 / 52 = 100.0 %}. */
    @Override
    public String toString() {
        return of == 0 ? "0 / 0" : killed + " / " + of + " = " + percent() + " %";
    }
}
