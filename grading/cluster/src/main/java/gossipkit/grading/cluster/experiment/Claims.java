package gossipkit.grading.cluster.experiment;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** All claims, and how they are measured: each on the seeds 1, 2, ... */
public final class Claims {

    /** On how many seeds the page is measured. */
    public static final int USUAL_SEEDS = 100;

    private static final List<Claim> ALL = read();

    private Claims() {}

    private static List<Claim> read() {
        String text = Resource.text(Claims.class, "claims.yaml");
        Object entries = new Load(LoadSettings.builder().build()).loadFromString(text);
        return List.of(Json.MAPPER.convertValue(entries, Claim[].class));
    }

    /** First those about rumours, then those about SWIM. */
    public static List<Claim> all() {
        return ALL;
    }

    /** Those about these labs. */
    public static List<Claim> about(List<Lab> labs) {
        return ALL.stream()
                .filter(claim -> labs.stream().anyMatch(lab -> lab.id().equals(claim.lab())))
                .toList();
    }

    /** The labs that there are claims about, as far as the kit has them; the flagship first. */
    public static List<Lab> labs() {
        return Labs.all().stream()
                .filter(lab -> !about(List.of(lab)).isEmpty())
                .sorted(Comparator.comparing(lab -> !lab.equals(Labs.flagship())))
                .toList();
    }

    /**
     * Measures those about the labs of the subjects.
     *
     * @param subjects make the members, each those of its lab
     * @param seeds how many figures there are for each claim
     * @param done hears after each seed how many there are
     * @throws gossipkit.grading.cluster.simulation.EndedEarly if a member fails a run
     */
    public static List<ClaimResult> measure(List<LoadedSubject> subjects, int seeds, IntConsumer done) {
        List<Claim> claims = about(subjects.stream().map(LoadedSubject::lab).toList());
        double[][] figures = new double[claims.size()][seeds];
        Experiments experiments = new Experiments(subjects);
        for (int seed = 0; seed < seeds; seed++) {
            for (int claim = 0; claim < claims.size(); claim++) {
                figures[claim][seed] = claims.get(claim).measure(experiments, seed + 1);
            }
            experiments.nextSeed();
            done.accept(seed + 1);
        }
        return IntStream.range(0, claims.size())
                .mapToObj(claim -> ClaimResult.of(claims.get(claim), Distribution.of(DoubleStream.of(figures[claim]))))
                .toList();
    }
}
