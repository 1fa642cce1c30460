package gossipkit.grading.mutation;

import gossipkit.grading.report.html.Share;
import java.util.Optional;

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

    /** The note for this score under a course's marking; empty if the whole lab has the same. */
    Optional<String> besides(Score wholeLab) {
        String leftOut = of == wholeLab.of ? "" : (wholeLab.of - of) + " in dropped tasks left out; ";
        return equals(wholeLab)
                ? Optional.empty()
                : Optional.of("in this course's marking; " + leftOut + "the whole lab: " + wholeLab);
    }

    /** With both numbers: {@code 52 / 52 = 100.0 %}. */
    @Override
    public String toString() {
        return of == 0 ? "0 / 0" : killed + " / " + of + " = " + percent() + " %";
    }
}
