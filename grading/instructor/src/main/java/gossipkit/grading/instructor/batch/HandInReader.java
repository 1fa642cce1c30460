package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.gradebook.ledger.Authors;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.NamePattern;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.gradebook.reading.CodeReader;
import gossipkit.grading.gradebook.reading.HandInRecords;
import gossipkit.grading.gradebook.reading.LedgerReader;
import gossipkit.grading.gradebook.reading.Origins;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import gossipkit.grading.instructor.clones.Clone;
import gossipkit.grading.instructor.clones.CloneFolder;
import gossipkit.grading.instructor.clones.CloneReader;
import gossipkit.grading.instructor.clones.CollectedOwners;
import gossipkit.grading.instructor.clones.HandoutHistory;
import gossipkit.grading.instructor.clones.LabCode;
import gossipkit.grading.instructor.clones.SeenCommits;
import gossipkit.grading.report.marking.MarkingScheme;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Looks into the submissions of a batch for the ledger: which are git clones, and which code each hand-in has. */
public final class HandInReader {

    private final Lab lab;
    private final Path folder;
    private final Policy policy;
    private final Supplier<LabCode> code;
    private final List<Submission> submissions;
    private final Map<String, Clone> clones = new LinkedHashMap<>();
    private final HandoutHistory handout;
    private final HandInRecords records;
    private final SeenCommits seen;

    /**
     * What a batch needs to look into its submissions.
     *
     * @param now tells whether the last accepted day has passed
     */
    public record Setup(KitFolder kit, BatchOrder order, DownloadUnpacker unpacked, boolean atDeadline, Instant now) {}

    /** @throws UsageError if a record is damaged, or no commit can be dated */
    public HandInReader(Setup setup, Path folder, Submissions found, Policy policy, Consumer<String> warnings) {
        this.lab = setup.order.lab();
        this.folder = folder;
        this.policy = policy;
        boolean gradesCode = policy.scheme().work() != MarkingScheme.Work.TESTS;
        boolean gradesTests = !gradesCode || policy.scheme().hasTestsPart();
        StarterCode starter = StarterCode.of(setup.kit, lab);
        Predicate<SubjectSources> isReference = gradesCode ? StarterCode.copyOf(setup.kit.solution(lab)) : _ -> false;
        code = () -> new LabCode(new GradedCodeHasher(lab, starter, gradesCode, gradesTests), isReference);
        submissions = found.all().stream()
                .map(one -> setup.unpacked.damageIn(one).map(one::withDefect).orElse(one))
                .toList();
        // An upload may hold a repository too, but it was handed in when the platform got it.
        found.all().stream()
                .filter(one -> found.download().latestOf(one.name()).isEmpty()
                        && setup.unpacked.damageIn(one).isEmpty())
                .forEach(one -> cloneIn(one).ifPresent(clone -> clones.put(one.name(), clone)));
        requireDatableCommits();
        List<Path> noted = ActiveCourse.folder().map(CourseFolder::handouts).orElse(List.of());
        handout = HandoutHistory.read(folder, clones.isEmpty() ? List.of() : noted, warnings);
        records = new HandInRecords(
                setup.order.out(), lab.id() + (gradesCode ? " code" : "") + (gradesTests ? " tests" : ""));
        seen = new SeenCommits(setup.order.out(), setup.now);
    }

    private Optional<Clone> cloneIn(Submission one) {
        Submission entry = one.withUploads(one.uploads());
        return Clone.in(folder, entry)
                .or(() -> CloneFolder.inside(entry, lab.id(), code.get().hasher()));
    }

    /** A learner who has left .git in a folder must not stop the batch, so a missing zone does that only if all are clones. */
    private void requireDatableCommits() {
        if (policy.onlyCommits() && clones.isEmpty()) {
            throw new UsageError("--at-deadline needs git clones, but no submission is a folder with .git in it");
        }
        boolean needsZone =
                policy.onlyCommits() || policy.deadline().isPresent() && clones.size() == submissions.size();
        if (needsZone && policy.deadline().flatMap(Deadline::zoneId).isEmpty()) {
            throw new UsageError(
                    "to date commits, the lab needs a deadline with a time zone in the course.yaml of --course, such as"
                            + " 2027-03-01 23:59 Europe/Paris, or +01:00 in its place. It has "
                            + lab.terms().deadline().orElse("no deadline"));
        }
    }

    /** The submissions, with the defects that unpacking has found. */
    public List<Submission> submissions() {
        return submissions;
    }

    public Origins origins(Roster roster, Optional<NamePattern> kept) {
        Map<String, NameMatch> collected =
                roster.format().isPresent() ? CollectedOwners.on(roster, clones.values()) : Map.of();
        Set<String> ofTeams = clones.values().stream()
                .filter(Clone::isOfTeam)
                .map(Clone::name)
                .collect(Collectors.toSet());
        return new Origins(collected, ofTeams, clones.keySet(), kept);
    }

    public Ledger read(SubmissionAuthors owners, Adjustments adjustments) {
        // Releases up to 1.9.0 hashed the bonus too. Only the code itself can convert their records.
        if (lab.bonus().isPresent() && !records.isEmpty()) {
            for (Submission one : submissions) {
                GradedCodeHasher hasher = code.get().hasher();
                records.replaceHash(hasher.hashWithBonusOf(one), hasher.hashOf(one));
            }
        }
        CloneReader histories = new CloneReader(clones, owners, handout, policy, code, seen);
        CodeReader reader = new CodeReader() {
            @Override
            public String hashOf(Submission version) {
                return code.get().hasher().hashOf(version);
            }

            @Override
            public Optional<CodeReader.Reading> cloneOf(Submission one, Authors authors, Optional<String> commit) {
                return clones.containsKey(one.name())
                        ? Optional.of(histories.read(one.name(), authors, commit))
                        : Optional.empty();
            }

            @Override
            public Optional<String> otherRepositoryOf(Learner learner) {
                return histories.otherRepositoryOf(learner);
            }
        };
        return new LedgerReader(owners, adjustments, policy, reader, Optional.of(records)).read();
    }

    /** What the times and the owners of commits rest on, in lines for the screen. */
    public List<String> evidence() {
        List<String> lines = new ArrayList<>();
        List<Instant> looks = clones.values().stream()
                .flatMap(clone -> clone.lastLook().stream())
                .sorted()
                .toList();
        if (!looks.isEmpty()) {
            lines.add("last look of collect: " + describe(looks.getLast()));
        }
        if (!handout.places().isEmpty()) {
            lines.add("your handout, whose commits never count: " + String.join(", ", handout.places()));
        }
        return lines;
    }

    private String describe(Instant look) {
        DueTime due = policy.dueTimeOfCommits(new Authors(List.of()));
        if (due.lastMinute().isEmpty() || !look.isBefore(policy.endOfAcceptedDays(due))) {
            return due.text(look);
        }
        return due.text(look)
                + (look.isBefore(due.end()) ? ", before the deadline" : ", while late work could still come");
    }

    /** Saves what this batch has seen, for later ones. */
    public void write(RecordedFolder out) {
        records.write(out);
        seen.write(out);
    }
}
