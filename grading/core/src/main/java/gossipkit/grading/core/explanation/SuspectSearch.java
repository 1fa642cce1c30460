package gossipkit.grading.core.explanation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Sample;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.explanation.CoverageRuns.CopyLostException;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.suspects.CoverageSpectrum;
import gossipkit.grading.core.suspects.ProbedSubject;
import gossipkit.grading.core.suspects.SourceListing;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds the suspicious lines of a report's first failure, by comparing the coverage of failing and passing runs. The
 * runs are repeated on a copy of the subject with its own classes, process and budget, so they cannot affect the grade.
 * Hidden checks are left out.
 */
final class SuspectSearch {

    private static final int FAILING_RUNS_MAX = 20;

    private final KillSwitch killSwitch;

    /** The runs to repeat. The failed ones start with the run that the report shows for that group. */
    private record Evidence(FailureGroup group, List<CheckResult> failed, List<Sample> passed) {

        CheckResult shown() {
            return failed.get(0);
        }

        boolean hasSameCause(CheckResult result) {
            return group.repeats().stream()
                    .map(CheckReport::id)
                    .anyMatch(result.check().id()::equals);
        }
    }

    SuspectSearch(SuiteSettings settings) {
        this.killSwitch = new KillSwitch(settings.tryLimit());
    }

    /** Adds suspicious lines to the report's first failure, if that failure has a run to show. */
    GradeReport addTo(GradeReport report, LoadedSubject subject, List<CheckResult> results, List<Sample> passed) {
        List<FailureGroup> groups = report.diagnosis().visibleGroups();
        List<CheckResult> failed = FailureGroup.checksOf(groups).stream()
                .flatMap(check ->
                        results.stream().filter(result -> result.check().id().equals(check.id())))
                // The message of an endless call names its line, and the copy would pay for all its steps again.
                .filter(result -> result.run().isPresent() && result.outcome() != Outcome.TIMED_OUT)
                .limit(FAILING_RUNS_MAX)
                .toList();
        if (failed.isEmpty()
                || !failed.get(0).check().id().equals(groups.get(0).first().id())
                || subject.origin().isEmpty()
                || !report.lab().terms().allowsHint(Suspects.FROM_HINT)) {
            return report;
        }
        FailureGroup group = groups.get(0);
        Suspects suspects = find(subject, new Evidence(group, failed, passed)).orElse(Suspects.NONE);
        return report.withEachCheck(check -> check == group.first() ? check.withSuspects(suspects) : check);
    }

    private static Suspects mostSuspicious(CoverageSpectrum spectrum, ProbedSubject probes, SubjectOrigin origin) {
        SourceListing listing = new SourceListing(origin.sources().files());
        List<Place> lines = spectrum.rank(listing::isCandidate).stream()
                .limit(Suspects.LINES_MAX)
                .toList();
        List<String> methods = lines.stream().map(probes.methods()::get).toList();
        boolean hidesSource = SubjectFinder.isReferenceOrMutant(origin.sources().name());
        return new Suspects(lines, methods, hidesSource ? List.of() : listing.around(lines));
    }

    /** Empty if the subject cannot run with probes, which record the code that a run reaches. */
    private Optional<Suspects> find(LoadedSubject subject, Evidence evidence) {
        SubjectOrigin origin = subject.origin().orElseThrow();
        boolean bonus = evidence.shown().check().item().bonus();
        CompiledSubject classes = bonus ? origin.compiled().bonus().usable().orElseThrow() : origin.compiled();
        Optional<ProbedSubject> probes =
                ProbedSubject.in(classes, origin.sources().files().keySet());
        if (probes.isEmpty()) {
            return Optional.empty();
        }
        CompiledSubject probed = probes.get().subject();
        Bonus<CompiledSubject> probedBonus = bonus ? Bonus.of(probed) : Bonus.none();
        // Suppresses the copy's duplicate output.
        PrintedOutput discardedOutput = new PrintedOutput();
        try (discardedOutput;
                LoadedSubject copy = origin.loader().load(probed.with(probedBonus))) {
            if (bonus && copy.bonus().usable().isEmpty()) {
                return Optional.empty();
            }
            copy.instances().skipStoppedTestsOf(subject.instances());
            long seed = evidence.shown().token().orElseThrow().seed();
            return spectrum(probes.get(), new CoverageRuns(copy, seed, killSwitch), evidence)
                    .map(spectrum -> mostSuspicious(spectrum, probes.get(), origin));
        } catch (Ungradable | CopyLostException tooLargeOrTooSlow) {
            return Optional.empty();
        } catch (GraderFault fault) {
            // The grade is complete, so a fault in this optional search must not invalidate it.
            fault.told();
            return Optional.empty();
        }
    }

    /** Which code the failing and the passing runs reach. Empty if the shown run does not fail on the copy. */
    private static Optional<CoverageSpectrum> spectrum(ProbedSubject probes, CoverageRuns runs, Evidence evidence)
            throws CopyLostException {
        CheckResult shown = evidence.shown();
        Optional<BitSet> executed = runs.of(shown.check(), shown.sample(), shown.outcome());
        if (executed.isEmpty()) {
            return Optional.empty();
        }
        CoverageSpectrum spectrum = new CoverageSpectrum(probes.places(), executed.get());
        for (CheckResult other : evidence.failed()) {
            if (other != shown) {
                runs.of(other.check(), other.sample(), other.outcome())
                        .ifPresent(reached -> spectrum.addFailing(reached, evidence.hasSameCause(other)));
            }
        }
        for (Sample sample :
                Sample.fairShare(evidence.passed(), shown.check().item().bonus())) {
            runs.of(sample.check(), sample.arguments(), Outcome.PASSED)
                    .ifPresent(reached -> spectrum.addPassing(sample.check().id(), reached));
        }
        return Optional.of(spectrum);
    }
}
