package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.TimedOut;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.endtoend.subjects.PitMutants;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.mutation.Samples;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * What passes a lab comes to no harm in the runs of its {@link OutcomeOracle}. {@code -Dlab=LAB} chooses a lab,
 * {@code -Dseeds=N} the number of runs, {@code -Dsample=N} how many mutants that pass are drawn from the written ones
 * and from PIT's, and {@code -Dmutants=REGEX} the mutants whose names contain a match.
 */
@Tag("ci")
class SecondOpinionTest {

    private static final int QUICK_SEEDS = 2;
    private static final int SEEDS = Integer.getInteger("seeds", 5);
    private static final int SAMPLE = Integer.getInteger("sample", 1);
    private static final Predicate<String> CHOSEN =
            Pattern.compile(System.getProperty("mutants", "")).asPredicate();

    private final Subjects subjects = new Subjects();
    private final KillSwitch killSwitch = new KillSwitch(Limits.COMPUTING_OF_TASK);

    static Stream<Lab> labs() {
        return Checkout.chosenLabs().filter(EditedReference::hasStages);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theReferenceIsUnharmed(Lab lab) throws Ungradable {
        LoadedSubject reference =
                subjects.load(subjects.reference(lab).sources().base());

        assertThat(findHarm(reference, QUICK_SEEDS, false)).isEmpty();
        assertThat(findHarm(reference, QUICK_SEEDS, true)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aClassThatDoesNothingIsHarmed(Lab lab) throws Ungradable {
        LoadedSubject idle =
                subjects.load(Samples.trivial(lab, subjects.kit(), subjects).get(0));

        assertThat(findHarm(idle, QUICK_SEEDS, false)).isPresent();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labs")
    @Tag("weekly")
    void correctClassesAreUnharmed(Lab lab) throws IOException, Ungradable {
        List<String> harms = new ArrayList<>();
        findHarm(subjects.load(EditedReference.minimalPass(lab)), SEEDS, false).ifPresent(harms::add);
        for (SubjectSources correct : Samples.variants(lab, subjects.kit(), subjects)) {
            LoadedSubject subject = subjects.load(correct.base());
            findHarm(subject, QUICK_SEEDS, false).ifPresent(harms::add);
            findHarm(subject, QUICK_SEEDS, true).ifPresent(harms::add);
        }

        assertThat(harms).isEmpty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labs")
    @Tag("weekly")
    void writtenMutantsThatPassAreUnharmed(Lab lab) throws Ungradable {
        List<KnownMutant> mutants = new ArrayList<>(
                KnownMutants.ofBase(KnownMutants.of(lab, subjects.mutants().list())));
        mutants.removeIf(mutant -> !CHOSEN.test(mutant.argument()));
        Collections.shuffle(mutants, new Random(1));

        assertThat(harmsOfPassing(lab, mutants.stream().map(this::compiled))).isEmpty();
    }

    private CompiledSubject compiled(KnownMutant mutant) {
        return Ungradable.orFault(() -> subjects.compile(subjects.mutant(mutant).sources()));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labs")
    @Tag("weekly")
    void pitMutantsThatPassAreUnharmed(Lab lab) throws Ungradable {
        Stream<CompiledSubject> mutants = new CourseLab(subjects.kit(), lab)
                .solutions().stream()
                        .flatMap(correct -> shuffledPitMutants(correct).stream())
                        .filter(mutant -> CHOSEN.test(mutant.name()));

        assertThat(harmsOfPassing(lab, mutants)).isEmpty();
    }

    private List<CompiledSubject> shuffledPitMutants(SubjectSources correct) {
        List<CompiledSubject> mutants =
                new ArrayList<>(PitMutants.of(Ungradable.orFault(() -> subjects.compile(correct.base()))));
        Collections.shuffle(mutants, new Random(1));
        return mutants;
    }

    /** The runs use no later task, since attempting one never costs the pass. */
    private List<String> harmsOfPassing(Lab lab, Stream<CompiledSubject> mutants) throws Ungradable {
        QuickVerdict verdict = new QuickVerdict(lab);
        List<String> harms = new ArrayList<>();
        int tried = 0;
        int passing = 0;
        for (Iterator<CompiledSubject> rest = mutants.iterator(); passing < SAMPLE && rest.hasNext(); tried++) {
            LoadedSubject mutant = subjects.load(rest.next());
            if (verdict.passes(mutant)) {
                passing++;
                findHarm(mutant, SEEDS, false).ifPresent(harms::add);
            }
        }
        System.out.printf("%s: %d of %d mutants pass, and %d of these are harmed%n", lab, passing, tried, harms.size());
        assertThat(passing).as("mutants that pass, and so get a second opinion").isPositive();
        return harms;
    }

    private Optional<String> findHarm(LoadedSubject subject, int seeds, boolean laterTasks) {
        String harmed = subject.name() + " is harmed" + (laterTasks ? " with later tasks" : "");
        for (long seed = 1; seed <= seeds; seed++) {
            Optional<String> harm = run(subject, seed, laterTasks);
            if (harm.isPresent()) {
                return Optional.of(harmed + ", seed " + seed + ": " + harm.get());
            }
        }
        return Optional.empty();
    }

    /** Each run has the steps and the CPU time of a whole grade, since it is far longer than a check's. */
    private Optional<String> run(LoadedSubject subject, long seed, boolean laterTasks) {
        OutcomeOracle oracle = oracleOf(subject.lab());
        subject.budget().renew();
        Binding.bind(subject, seed);
        try {
            return killSwitch.call(() -> oracle.findHarm(seed, laterTasks));
        } catch (TimedOut e) {
            return Optional.of(e.getMessage());
        } catch (GraderFault e) {
            Throwable thrown = Optional.ofNullable(e.getCause()).orElseThrow(() -> e);
            return Optional.of("the run threw " + thrown);
        }
    }

    private static OutcomeOracle oracleOf(Lab lab) {
        String name = Character.toUpperCase(lab.id().charAt(0)) + lab.id().substring(1) + "Oracle";
        Class<?> type = ReflectionSupport.tryToLoadClass(OutcomeOracle.class.getPackageName() + "." + name)
                .getOrThrow(e -> new IllegalStateException("the lab " + lab + " has no " + name, e));
        return (OutcomeOracle) ReflectionSupport.newInstance(type);
    }
}
