package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.analysis.Tapes;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Sample;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tapes change only the speed: the results equal those of a run without tapes. */
@Tag("ci")
class TapesTest {

    private static final long SEED = FailureRecord.SEED;

    /** {@code -Dlab=LAB} chooses a lab, and a larger sample. Only {@code swim} has more than 100 mutants. */
    private static final int MUTANTS_MAX = System.getProperty("lab") == null ? 40 : 100;

    private final Equipment kit = Equipment.ofKit();
    private final Subjects subjects = kit.subjects();

    @Checks("one_replica")
    static class Counting {
        @Example
        @Check(rules = "R1")
        void statistics() {
            Statistics.collect(ObservantSpecimens.replicaWithX().counter());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "id" | "name" | lookup message
            "element" | "other" | lookup
            return new TreeSet<>(alive.values()) | return Set.copyOf(alive.values()) | message
            return new TreeSet<>(alive.values()) | var all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER); all.addAll(alive.values()); return all | message
            """)
    void aTryIsSparedOnlyIfItsCheckCannotSeeTheChange(String code, String changed, String spared) throws Ungradable {
        Lab lab = Labs.of("sets");
        CheckCatalogue checks = new CheckCatalogue(lab, List.of(ObservantSpecimens.class, Counting.class), List.of());
        SubjectSources sources = subjects.reference(lab).sources();
        SortedMap<String, String> files = new TreeMap<>(sources.files());
        files.replaceAll((name, text) -> text.replace(code, changed));
        Tapes tapes = new Tapes(SEED);
        try (LoadedSubject reference = subjects.load(sources);
                LoadedSubject mutant = subjects.load(new SubjectSources("mutant", lab, files))) {
            Suite suite = new Suite(checks, SuiteSettings.explaining());

            assertThat(tapes.record(suite, reference, checks.base()).passed())
                    .hasSize(4)
                    .filteredOn(one -> tapes.playbackOn(mutant).passes(one.check(), one.arguments()))
                    .extracting(one -> one.check().method().getName())
                    .containsExactlyInAnyOrder(spared.split(" "));
        }
    }

    static Stream<Lab> labs() {
        return Checkout.chosenLabsOr("sets", "swim");
    }

    @Test
    void mostTriesOfTheReferenceNeedNoCheck() throws Ungradable {
        Lab lab = Labs.of("rumour");
        CheckCatalogue checks = CheckCatalogue.of(lab);
        Tapes tapes = new Tapes(SEED);
        try (LoadedSubject reference = subjects.load(subjects.reference(lab).sources())) {
            List<Sample> tries =
                    tapes.record(kit.suite(lab), reference, checks.base()).passed();
            Tapes.Playback playback = tapes.playbackOn(reference);

            assertThat(tries.stream().filter(one -> playback.passes(one.check(), one.arguments())))
                    .hasSizeBetween(tries.size() / 2, tries.size() - 1);
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void eachMutantOfPitHasTheSameFate(Lab lab) throws Ungradable {
        PitRun run = new PitRun(subjects, PitTarget.reference(lab, kit.kit()).sources());
        CheckCatalogue checks = CheckCatalogue.of(lab);
        int count = Math.min(run.mutations().size(), MUTANTS_MAX);

        assertThat(run.run(checks, 0, count, Progress.NONE, true).mutations())
                .hasSize(count)
                .usingRecursiveComparison()
                .isEqualTo(run.run(checks, 0, count, Progress.NONE, false).mutations());
    }
}
