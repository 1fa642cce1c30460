package gossipkit.grading.cluster.experiment;

import java.util.Map;
import java.util.Optional;

/**
 * Something that texts say about gossip, in a form that can be measured: an entry of {@code claims.yaml}.
 *
 * @param id its name
 * @param source what kind of text says so
 * @param sentence what it says, in our words
 * @param measured what is measured, and how
 * @param spelling how its figure is written
 * @param figure what is measured
 * @param lab whose members are measured
 * @param of the run, in the words of {@code kit simulate}
 * @param over the run whose figure it is divided by, if it is a ratio
 * @param mean how many runs, each with a seed of its own, one figure is the mean of
 * @param claimed what the claim says of the figure
 * @param why for a claim that does not hold on every seed, why that is so; else empty
 */
public record Claim(
        String id,
        String source,
        String sentence,
        String measured,
        Spelling spelling,
        Figure figure,
        String lab,
        Map<String, String> of,
        Optional<Map<String, String>> over,
        int mean,
        Rule claimed,
        String why) {

    /** Fills in what an entry may leave out. */
    public Claim {
        mean = Math.max(1, mean);
        why = why == null ? "" : why;
    }

    /** Measures once; infinite if what is waited for never happens. */
    double measure(Experiments experiments, long seed) {
        double above = mean(of, experiments, seed);
        double below = over.isPresent() ? mean(over.get(), experiments, seed) : 1;
        return Double.isFinite(above) && Double.isFinite(below) ? above / below : Double.POSITIVE_INFINITY;
    }

    private double mean(Map<String, String> said, Experiments experiments, long seed) {
        double sum = 0;
        for (long part = 0; part < mean; part++) {
            sum += figure.of(experiments.run(this, said, seed * mean + part));
        }
        return sum / mean;
    }
}
