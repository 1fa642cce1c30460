package gossipkit.grading.gradebook;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.decision.Decider;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.decision.LostPoints;
import gossipkit.grading.gradebook.export.ImportFile;
import gossipkit.grading.gradebook.export.LearnerResult;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.ScoreInputs;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.LearnerFacts;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.Feedback;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects the grades of a batch, has each learner's mark decided from them and the ledger, and hands that on. */
public final class Gradebook {

    private final Ledger ledger;
    private final Optional<ImportFile> importFile;
    private final EnteredGrades grades = new EnteredGrades();
    private final ScoreInputs inputs = new ScoreInputs();
    private final Set<Notice> cohortNotices = new CopyOnWriteArraySet<>();

    /** @param importFile empty if no marks are exported */
    public Gradebook(Ledger ledger, Optional<ImportFile> importFile) {
        this.ledger = ledger;
        this.importFile = importFile;
        cohortNotices.addAll(ledger.notices());
    }

    public Ledger ledger() {
        return ledger;
    }

    /** How the marks are computed. */
    public MarkingScheme scheme() {
        return ledger.policy().scheme();
    }

    /** What the scores depend on. */
    public ScoreInputs inputs() {
        return inputs;
    }

    /** Enters a score of a submission or a version, from any thread. */
    public void enter(String name, Work work, Score score) {
        grades.enter(name, work, score);
    }

    /** Notes what a score may have lost for other reasons than wrong answers, from any thread. */
    public void enterLosses(String submission, Work work, List<LostPoints> lost) {
        grades.enterLosses(submission, work, lost);
    }

    /** Notes why a submission or a version has no score, from any thread. */
    public void withhold(String name, String reason) {
        grades.withhold(name, reason);
    }

    /** Adds a notice for the whole cohort, from any thread. Equal ones are listed once. */
    public void addCohortNotice(Notice notice) {
        cohortNotices.add(notice);
    }

    /**
     * The submissions to write reports on. Each clone is replaced by the version that counts.
     *
     * @param grader enters the scores of some versions. It is called again while the decisions want more
     */
    public List<Submission> choose(Consumer<List<Submission>> grader) {
        Set<String> asked = new HashSet<>();
        for (List<Submission> round = wanted(asked); !round.isEmpty(); round = wanted(asked)) {
            grader.accept(round);
        }
        return ledger.sources().values().stream().map(this::toReport).toList();
    }

    private List<Submission> wanted(Set<String> asked) {
        return Stream.concat(
                        ledger.learners().keySet().stream().map(this::decisionOn),
                        ledger.sources().values().stream().map(this::decisionShownIn))
                .flatMap(decision -> decision.wanted().stream())
                .filter(version -> asked.add(version.name()))
                .map(Version::files)
                .toList();
    }

    private Submission toReport(Source source) {
        Decision decision = decisionShownIn(source);
        Submission own = decision.sources().getFirst().submission();
        return source.history() instanceof History.Commits && own.defect().isEmpty()
                ? decision.version()
                        .map(version -> own.withFilesOf(version.files()))
                        .orElseGet(() -> own.withDefect("the repository has no commit that came in time"))
                : own;
    }

    private Decision decisionOn(Learner learner) {
        return Decider.decide(ledger.learners().get(learner), ledger.policy(), grades);
    }

    /** A team shares one report, which shows the version of its first member. */
    private Decision decisionShownIn(Source source) {
        return ledger.ownersOf(source.name()).stream()
                .map(this::decisionOn)
                .filter(decision -> decision.sources().size() == 1 && decision.isAbout(source.name()))
                .findFirst()
                .orElseGet(() -> Decider.decide(LearnerFacts.ofNobody(source), ledger.policy(), grades));
    }

    /** Which version of the submission was graded, if there is a choice. */
    public Optional<String> noteOn(String submission) {
        return decisionShownIn(ledger.sources().get(submission)).note();
    }

    /** The roster's names of those who get the report on a submission; empty if it has none. */
    public Optional<String> learnersOf(String submission) {
        if (ledger.roster().format().isEmpty()) {
            return Optional.empty();
        }
        return ledger.ownersOf(submission).stream()
                .filter(Learner::named)
                .map(learner -> Harmless.name(learner.name()))
                .reduce((some, next) -> some + " + " + next);
    }

    /**
     * The submission from which the marks of that one's owners come: itself, or another of theirs. Empty while none of
     * them has a mark, or if their marks come from different submissions.
     */
    public Optional<String> markedFor(String submission) {
        List<Learner> owners = ledger.ownersOf(submission);
        List<String> marked = owners.stream()
                .map(this::decisionOn)
                .filter(decision -> decision.mark().isPresent())
                .flatMap(decision -> decision.sources().stream())
                .map(Source::name)
                .distinct()
                .toList();
        return marked.size() == 1 && ledger.ownersOf(marked.getFirst()).containsAll(owners)
                ? Optional.of(marked.getFirst())
                : Optional.empty();
    }

    /** The final mark for the report on a submission whose scores are all entered. */
    public Feedback accountOf(String submission) {
        boolean isScored = grades.scoreOf(submission, scheme().work()).isPresent();
        List<Feedback> different = ledger.ownersOf(submission).stream()
                .map(owner -> LearnerResult.of(owner, decisionOn(owner), importFile))
                .filter(result -> isScored || result.mark().isPresent())
                .map(result -> result.accountIn(submission))
                .distinct()
                .toList();
        // A team shares one report, and one member's reasons are private.
        return different.size() > 1
                ? new Feedback(List.of(
                        "the members of your team are marked individually: your final mark is in the gradebook"))
                : different.stream().findFirst().orElse(new Feedback(List.of()));
    }

    /** The marks as they stand, for the tables, the uploads and the pages. */
    public MarkExport export() {
        Map<Learner, Decision> decisions = new HashMap<>();
        ledger.learners().keySet().forEach(learner -> decisions.put(learner, decisionOn(learner)));
        return new MarkExport(ledger, decisions, grades, importFile, List.copyOf(cohortNotices));
    }
}
