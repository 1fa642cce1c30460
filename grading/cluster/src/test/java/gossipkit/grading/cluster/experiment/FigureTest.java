package gossipkit.grading.cluster.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FigureTest {

    private static Experiments experiments;

    @BeforeAll
    static void load() throws Ungradable {
        List<LoadedSubject> references =
                List.of(new Subjects().load("solution"), new Subjects().load("solution:rumour"));
        experiments = new Experiments(references);
    }

    private static double swim(Figure figure, Map<String, String> run) {
        return claim("swim", figure, run, Optional.empty(), 1).measure(experiments, 1);
    }

    private static double push(Figure figure, Map<String, String> run) {
        return claim("rumour", figure, run, Optional.empty(), 1).measure(experiments, 1);
    }

    private static Claim claim(
            String lab, Figure figure, Map<String, String> of, Optional<Map<String, String>> over, int mean) {
        Rule any = new Rule(Rule.Relation.AT_LEAST, 0, 0);
        return new Claim("", "", "", "", Spelling.WHOLE, figure, lab, of, over, mean, any, "");
    }

    @Test
    void inARoundOfACourseEachMessageArrives() {
        Map<String, String> four = Map.of("nodes", "4", "pull-every", "1000");

        assertThat(push(Figure.ROUNDS_TO_ALL, four)).isOne();
        assertThat(push(Figure.PUSHES_TO_ALL, four)).isEqualTo(3);
    }

    @Test
    void aQuietMemberSendsAPingAndAnAckInEachRound() {
        assertThat(swim(Figure.MESSAGES_IN_A_ROUND, Map.of("nodes", "8"))).isBetween(1.95, 2.05);
    }

    @Test
    void aCrashIsSuspectedBeforeAnyoneIsDead() {
        Map<String, String> crash = Map.of("nodes", "8", "crash", "1@20s");
        double suspected = swim(Figure.SECONDS_TO_FIRST_SUSPICION, crash);

        // The end of a period decides at the earliest, and the suspicion among 7 to 14 lasts 0.5 s x 5 x 4.
        assertThat(suspected).isBetween(0.5, 15.0);
        assertThat(swim(Figure.SECONDS_TO_ALL_DEAD, crash)).isGreaterThan(suspected + 7.5);
    }

    @Test
    void aRatioOfMeansComparesAsManyRunsOfBoth() {
        Map<String, String> few = Map.of("nodes", "10");
        Map<String, String> many = Map.of("nodes", "100");
        Claim small = claim("rumour", Figure.ROUNDS_TO_ALL, few, Optional.empty(), 1);
        Claim large = claim("rumour", Figure.ROUNDS_TO_ALL, many, Optional.empty(), 1);
        double above = (large.measure(experiments, 2) + large.measure(experiments, 3)) / 2;
        double below = (small.measure(experiments, 2) + small.measure(experiments, 3)) / 2;

        assertThat(claim("rumour", Figure.ROUNDS_TO_ALL, many, Optional.of(few), 2)
                        .measure(experiments, 1))
                .isEqualTo(above / below);
    }

    @Test
    void aFigureIsInfiniteIfAPartOfItNeverHappens() {
        Map<String, String> silent = Map.of("nodes", "10", "loss", "100%");
        Map<String, String> calm = Map.of("nodes", "10");

        assertThat(push(Figure.PUSHES_TO_ALL, silent)).isInfinite();
        assertThat(claim("rumour", Figure.ROUNDS_TO_ALL, calm, Optional.of(silent), 1)
                        .measure(experiments, 1))
                .isInfinite();
    }
}
