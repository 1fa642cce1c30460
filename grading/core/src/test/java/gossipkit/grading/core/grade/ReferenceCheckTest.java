package gossipkit.grading.core.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.ReferenceCheck.Loss;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferenceCheckTest {
    private static final List<Loss> LOST = List.of(new Loss(Optional.of("light.shines"), Failure.of("dark")));
    private static final Seed SEED = Seed.of(7);

    @TempDir
    Path cache;

    private ReferenceCheck check() {
        return new ReferenceCheck(cache.resolve("lamp"));
    }

    @Test
    void aPassIsCachedForItsSeedOnly() {
        check().losses(SEED, List::of);

        assertThat(check().hasPassed()).isTrue();
        assertThat(check().losses(SEED, () -> LOST)).isEmpty();
        assertThat(check().losses(Seed.of(8), () -> LOST)).isEqualTo(LOST);
    }

    @Test
    void aForgottenPassIsGradedAgain() {
        check().losses(SEED, List::of);
        check().forget(SEED);

        assertThat(check().losses(SEED, () -> LOST)).isEqualTo(LOST);
    }

    @Test
    void theCacheKnowsAHiddenSeedOnlyByItsFingerprint() {
        Seed hidden = new Seed(7, Optional.of("ab"));
        check().losses(hidden, List::of);

        assertThat(check().losses(hidden.withoutSecret(), () -> LOST)).isEmpty();
        assertThat(check().losses(new Seed(7, Optional.of("cd")), () -> LOST)).isEqualTo(LOST);
    }

    @Test
    void neitherALossNorAFaultIsCached() {
        CheckCatalogue checks = CheckCatalogue.of(Labs.of("versions"));
        Ungradable.Attempt<LoadedSubject> broken = () -> {
            throw new Ungradable(Verdict.GRADER_ERROR, "solution", "the disk is full");
        };

        check().losses(SEED, () -> LOST);
        assertThatThrownBy(() -> check().losses(SEED, () -> ReferenceCheck.grade(broken, checks, SEED, Progress.NONE)))
                .isInstanceOf(GraderFault.class);

        assertThat(cache).isEmptyDirectory();
    }
}
