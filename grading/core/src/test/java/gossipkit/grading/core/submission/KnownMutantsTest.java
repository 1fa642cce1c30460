package gossipkit.grading.core.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.MutantModule.Opened;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownMutantsTest {

    private final KitFolder kit = new KitFolder(Path.of("kit"));

    private static final KnownMutant FITS = new KnownMutant(
            Swim.LAB,
            "no-indirect-probe",
            "asks nobody",
            "P4",
            "sheet",
            "indirect_probe",
            "Pings do.",
            "They may be lost.");
    private static final KnownMutant BROKEN = new KnownMutant(
            Swim.LAB, "broken", "no longer fits", "G1", "kit", "fanout_limit", "It fits.", "It does not.");

    /** Two mutants, one of which cannot be made. */
    private static final class TwoMutants implements MutantModule {

        @Override
        public MutantModule with(SortedMap<Path, String> ofCourse) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Path> codeSources() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<KnownMutant> list() {
            return List.of(FITS, BROKEN);
        }

        @Override
        public SortedMap<String, String> sources(KnownMutant mutant, Path solution) {
            if (mutant.equals(BROKEN)) {
                throw new UsageError("broken.diff: no longer fits");
            }
            return new TreeMap<>(Map.of("GossipProtocol.java", "mutated"));
        }

        @Override
        public List<KnownMutant> misfits(KitFolder kit, Lab lab, List<KnownMutant> mutants) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String diff(
                String id, List<String> header, SortedMap<String, String> reference, SortedMap<String, String> edited) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Opened openOrWrite(KitFolder kit, Lab lab, String id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Refreshed refresh(KitFolder kit, Lab lab) {
            throw new UnsupportedOperationException();
        }
    }

    private final KnownMutants mutants = new KnownMutants(kit, Optional.of(new TwoMutants()));

    @Test
    void aMutantIsASubjectLikeAnyOther() throws Ungradable {
        SubjectSources sources = mutants.sources(mutants.known("no-indirect-probe"));

        assertThat(sources.name()).isEqualTo("mutant:no-indirect-probe");
        assertThat(sources.files()).containsOnlyKeys("GossipProtocol.java").containsValue("mutated");
    }

    @Test
    void anUnknownOneIsAUsageErrorThatNamesTheNearest() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mutants.sources(mutants.known("no-indirect-probes")))
                .withMessage("no mutant \"no-indirect-probes\"; did you mean no-indirect-probe or broken?");
    }

    @Test
    void aDiffThatDoesNotFitIsTheKitsFault() {
        Ungradable ungradable = catchThrowableOfType(Ungradable.class, () -> mutants.sources(mutants.known("broken")));

        assertThat(ungradable.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(ungradable.reason())
                .startsWith("broken.diff: no longer fits")
                .endsWith("kit mutants --refresh --lab swim");
    }

    @Test
    void aLearnersKitHasNone() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> new KnownMutants(kit, Optional.empty()).list())
                .withMessage("this kit has no mutants");
    }
}
