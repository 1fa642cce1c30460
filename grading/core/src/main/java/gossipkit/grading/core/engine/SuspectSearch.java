package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.CoverageRuns.CopyLostException;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.core.submission.CompiledBonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Origin;
import gossipkit.grading.core.submission.SubjectFinder;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.suspects.Listing;
import gossipkit.grading.core.suspects.Probes;
import gossipkit.grading.core.suspects.Spectrum;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the suspect lines of a report's first failure. It repeats the failing runs and some passing ones on a copy of the
 * subject, which has its own classes, process and budget. So it changes nothing else in a grade, and a grade without a
 * failure records nothing. Hidden checks take no part.
 */
final class SuspectSearch {

    private static final int FAILING_RUNS_MAX = 20;

    private final KillSwitch killSwitch;

    SuspectSearch(SuiteSettings settings) {
        this.killSwitch = new KillSwitch(settings.tryLimit());
    }

    /**
     * The same report, with suspects at its first failure if any line stands out.
     *
     * @param results those that the report was made from
     * @param passed runs that have held
     */
    GradeReport addTo(GradeReport report, LoadedSubject subject, List<CheckResult> results, List<Sample> passed) {
        List<CheckReport> group = firstPublicFailure(report);
        List<CheckResult> failed = group.stream()
                .flatMap(check ->
                        results.stream().filter(result -> result.check().id().equals(check.id())))
                .filter(result -> result.run().isPresent())
                .limit(FAILING_RUNS_MAX)
                .toList();
        if (failed.isEmpty()
                || subject.origin().isEmpty()
                || !report.lab().terms().allowsHint(Suspects.FROM_HINT)) {
            return report;
        }
        Suspects suspects = find(subject.origin().get(), failed, passed);
        return report.with(
                with(report.items(), group.get(0), suspects), with(report.bonusItems(), group.get(0), suspects));
    }

    private static List<CheckReport> firstPublicFailure(GradeReport report) {
        return FailureGroup.checksOf(Stream.of(report.items(), report.bonusItems())
                .map(items -> items.stream().map(SuspectSearch::withoutHidden).toList())
                .flatMap(items -> FailureGroup.of(items).stream())
                .limit(1)
                .toList());
    }

    private static ItemReport withoutHidden(ItemReport item) {
        return new ItemReport(
                item.item(),
                item.points(),
                item.checks().stream().filter(check -> !check.hidden()).toList());
    }

    private static List<ItemReport> with(List<ItemReport> items, CheckReport first, Suspects suspects) {
        return items.stream()
                .map(item -> new ItemReport(
                        item.item(),
                        item.points(),
                        item.checks().stream()
                                .map(check -> check == first ? check.withSuspects(suspects) : check)
                                .toList()))
                .toList();
    }

    private Suspects find(Origin origin, List<CheckResult> failed, List<Sample> passed) {
        Listing listing = new Listing(origin.sources().files());
        List<Place> lines = spectrum(origin, failed, passed)
                .map(spectrum -> spectrum.rank(listing::isCandidate).stream()
                        .limit(Suspects.LINES_MAX)
                        .toList())
                .orElse(List.of());
        boolean secret = SubjectFinder.isReferenceOrMutant(origin.sources().name());
        return new Suspects(lines, secret ? List.of() : listing.around(lines));
    }

    /** Empty if the subject cannot run with probes. */
    private Optional<Spectrum> spectrum(Origin origin, List<CheckResult> failed, List<Sample> passed) {
        boolean bonus = failed.get(0).check().item().bonus();
        CompiledSubject classes = bonus ? origin.compiled().bonus().subject().orElseThrow() : origin.compiled();
        Optional<Probes> probes = Probes.in(classes, origin.sources().files().keySet());
        if (probes.isEmpty()) {
            return Optional.empty();
        }
        CompiledSubject probed = probes.get().subject();
        CompiledBonus second = bonus ? new CompiledBonus(Optional.of(probed), Optional.empty()) : CompiledBonus.NONE;
        // The subject has printed the same before.
        PrintedOutput dropped = new PrintedOutput();
        try (dropped;
                LoadedSubject copy = origin.loader().load(probed.with(second))) {
            if (bonus && copy.bonus().instances().isEmpty()) {
                return Optional.empty();
            }
            long seed = failed.get(0).token().orElseThrow().seed();
            Spectrum spectrum = new Spectrum(probes.get().places());
            fill(spectrum, new CoverageRuns(copy, seed, killSwitch), failed, Sample.fairShare(passed, bonus));
            return Optional.of(spectrum);
        } catch (Ungradable | CopyLostException tooLargeOrTooSlow) {
            return Optional.empty();
        } catch (GraderFault fault) {
            // The grade is complete, and a guess that is missing must not void it.
            Grader.told(fault);
            return Optional.empty();
        }
    }

    private static void fill(Spectrum spectrum, CoverageRuns runs, List<CheckResult> failed, List<Sample> passed)
            throws CopyLostException {
        for (CheckResult result : failed) {
            runs.of(result.check(), result.sample(), result.outcome()).ifPresent(spectrum::addFailing);
            if (result.outcome() == Outcome.TIMED_OUT) {
                // Each further endless call would cost all the steps that a call may take.
                break;
            }
        }
        for (Sample sample : passed) {
            runs.of(sample.check(), sample.arguments(), Outcome.PASSED).ifPresent(spectrum::addPassing);
        }
    }
}
