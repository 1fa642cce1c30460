package gossipkit.grading.gradebook.decision;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.LearnerFacts;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one place where facts become a mark. It sees one learner, and what concerns their team. */
public final class Decider {

    public static final String NOTHING = "handed in nothing";
    private static final String NO_FILE = "no file to grade";
    private static final int NAMES_MAX = 5;

    private final LearnerFacts facts;
    private final Entries entries;
    private final Policy policy;
    private final MarkingScheme scheme;
    private final Grades grades;
    private final List<Source> sources;
    private final Optional<Source> source;
    private final Finding finding;

    private Decider(LearnerFacts facts, Policy policy, Grades grades) {
        this.facts = facts;
        this.policy = policy;
        this.grades = grades;
        entries = facts.author().entries();
        scheme = policy.scheme();
        sources = SourceChoice.among(facts.sources(), policy);
        source = sources.size() == 1 ? Optional.of(sources.getFirst()) : Optional.empty();
        finding = source.map(this::findingOn)
                .orElseGet(() -> Finding.of(entries.terms(), Optional.empty(), Optional.empty(), Set.of(), List.of()));
    }

    /** The same arguments give the same decision. It is final once it wants no more grades. */
    public static Decision decide(LearnerFacts facts, Policy policy, Grades grades) {
        return new Decider(facts, policy, grades).decision();
    }

    private Finding findingOn(Source only) {
        return switch (only.history()) {
            case History.Uploads uploads -> new UploadReview(facts.author(), only, uploads, policy).finding();
            case History.Commits commits -> new Contest(facts.author(), only, commits, policy, grades).finding();
            case History.Unusable unusable -> {
                DayCount count = DayCount.of(facts.author(), only, policy);
                Optional<String> note = only.submission().defect().isEmpty()
                        ? Optional.of("graded the files in the folder, since " + unusable.cause())
                        : Optional.empty();
                yield Finding.of(count.termsWith(entries), note, count.missing(), Set.of(), count.notices());
            }
        };
    }

    private Decision decision() {
        Optional<Notice> missing = entries.mark().isPresent() ? Optional.empty() : missingFact();
        Optional<Mark> mark =
                missing.isEmpty() ? Optional.of(scheme.mark(this::scoreOf, finding.terms())) : Optional.empty();
        Map<Work, Score> scores = new EnumMap<>(Work.class);
        if (finding.missing().isEmpty()) {
            Stream.of(Work.values()).forEach(work -> enteredScoreOf(work).ifPresent(score -> scores.put(work, score)));
        }
        List<Notice> notices = noticesOn(mark);
        missing.ifPresent(reason -> notices.removeIf(notice -> notice.text().equals(reason.text())));
        return new Decision(
                mark.<Decision.Outcome>map(Decision.Marked::new)
                        .orElseGet(() -> new Decision.Withheld(missing.orElseThrow())),
                sources,
                finding.version(),
                finding.note(),
                scores,
                finding.terms(),
                mark.map(this::rulesOf)
                        .orElseGet(() -> Set.of(missing.orElseThrow().rule())),
                notices,
                finding.wanted());
    }

    private Optional<Notice> missingFact() {
        return finding.missing()
                .or(() -> source.isPresent() ? whyNoScore() : whyNoSubmission())
                .or(() -> scheme.whyNoMark(finding.terms())
                        .map(why -> Notice.noMark(
                                scheme.isTooLate(finding.terms().lateness()) ? Rule.TOO_LATE : Rule.PARTS, why, "")))
                .or(this::whyNoZero);
    }

    private Optional<Notice> whyNoScore() {
        return grades.whyWithheld(scoredName().orElseThrow())
                .or(() -> source.flatMap(only -> only.submission().defect()).map(Ungradable::reason))
                .or(() -> enteredScoreOf(scheme.work()).isPresent()
                        ? Optional.empty()
                        : Optional.of("the submission could not be marked"))
                .map(why -> Notice.noMark(Rule.UNSEEN_WORK, why, ""));
    }

    private Optional<Notice> whyNoSubmission() {
        if (!sources.isEmpty()) {
            String names = sources.stream().limit(NAMES_MAX).map(Source::name).collect(Collectors.joining(", "))
                    + (sources.size() > NAMES_MAX ? " and " + (sources.size() - NAMES_MAX) + " more" : "");
            return Optional.of(Notice.noMark(
                    Rule.ONE_SUBMISSION,
                    "has several submissions: " + names,
                    "enter the one that counts as submission in --adjust"));
        }
        LearnerFacts.Absence absence = facts.absence();
        if (!absence.mayHaveFile() && !entries.corrections().isEmpty()) {
            return Optional.empty();
        }
        String text = absence.sign()
                        .orElse(NOTHING
                                + (finding.terms().lateness().isLate() ? ", but has late days" : "")
                                + entries.extension()
                                        .map(until -> ", but has an extension until " + until)
                                        .orElse("")
                                + facts.wroteIn()
                                        .map(other -> ", but wrote commits in " + other)
                                        .orElse(""))
                + absence.teamHint();
        return Optional.of(
                text.equals(NOTHING)
                        ? new Notice(Notice.Kind.NO_SUBMISSION, text, "to give 0, enter 0 points in --adjust")
                        : Notice.noMark(Rule.ONE_SUBMISSION, text, ""));
    }

    /** A 0 says that the learner has done nothing that earns a point, which the kit must know before it says so. */
    private Optional<Notice> whyNoZero() {
        Score score = scoreOf(scheme.work());
        if (source.isEmpty() || !score.isStarter() && score.points().tenths() > 0) {
            return Optional.empty();
        }
        return finding.askBeforeZero()
                .map(question -> question.asNoMark(question.text()))
                .or(() -> uncollected().map(question -> question.asNoMark(question.text())))
                .or(() -> isChosen() ? Optional.empty() : facts.wroteIn().map(Decider::wroteElsewhere));
    }

    private boolean isChosen() {
        return entries.submission().isPresent() || entries.commit().isPresent();
    }

    /** Nobody can tell a repository that does not exist from one that the instructor may not read. */
    private Optional<Notice> uncollected() {
        return facts.uncollected()
                .filter(_ -> !isChosen() && !scoreOf(scheme.work()).isFull())
                .map(member -> new Notice(
                        Notice.Kind.OTHER_WORK,
                        Rule.UNSEEN_WORK,
                        "the team's work may be in the repository of " + member + ", which collect has not fetched",
                        "run collect again, or enter the folder that counts as submission in --adjust"));
    }

    private static Notice wroteElsewhere(String repository) {
        return Notice.noMark(
                Rule.WORK_ELSEWHERE,
                "their own submission earns nothing, but they wrote commits in " + repository,
                "name their team in --groups, or enter the folder that counts as submission in --adjust");
    }

    private Optional<String> scoredName() {
        return finding.version().map(Version::name).or(() -> source.map(Source::name));
    }

    private Optional<Score> enteredScoreOf(Work work) {
        return scoredName()
                .flatMap(name -> grades.scoreOf(name, work))
                .map(score -> work == scheme.work() && isHandedOut(score) ? score.withStarter(true) : score);
    }

    /** A clone's history shows what was handed out, even if the kit does not know that code as a starter. */
    private boolean isHandedOut(Score score) {
        return score.graded()
                && switch (finding.version().map(Version::content).orElse(Version.Content.WORK)) {
                    case WORK -> false;
                    case INSTRUCTORS -> true;
                    case STARTER, MISSING -> !score.isFull();
                };
    }

    private Score scoreOf(Work work) {
        boolean isAbsent = sources.size() < 2 && facts.absence().sign().isEmpty();
        return enteredScoreOf(work).orElseGet(() -> Score.of(Points.ZERO, isAbsent ? NOTHING : NO_FILE));
    }

    private List<Notice> noticesOn(Optional<Mark> mark) {
        List<Notice> notices = new ArrayList<>(finding.notices());
        source.ifPresent(only -> notices.addAll(only.notices()));
        notices.addAll(facts.notices());
        notices.addAll(new UnusedEntries(policy, entries, sources).notices(mark, this::scoreOf, finding.terms()));
        if (mark.isPresent()) {
            uncollected().ifPresent(notices::add);
            Function<Score, Points> finalMark =
                    other -> scheme.mark(work -> work == Work.CODE ? other : scoreOf(work), finding.terms())
                            .points();
            source.ifPresent(only -> grades.lossesOf(only.name()).forEach(lost -> notices.add(lost.notice(finalMark))));
            notices.removeIf(notice -> notice.kind().isAnsweredBy(finding.terms()));
        }
        return notices;
    }

    private Set<Rule> rulesOf(Mark mark) {
        if (entries.mark().isPresent()) {
            return Set.of(Rule.MARK);
        }
        Lateness lateness = finding.terms().lateness();
        Map<Rule, Boolean> applies = Map.of(
                Rule.ONE_SUBMISSION,
                facts.sources().size() != 1,
                Rule.CHOICE,
                entries.commit().isPresent() && finding.version().isPresent(),
                Rule.DUE_TIME,
                source.stream()
                        .flatMap(only -> only.authors().extensions())
                        .findAny()
                        .isPresent(),
                Rule.LATE_DAYS,
                lateness.isLate() || lateness.isAdjusted(),
                Rule.SCORE,
                source.isPresent(),
                Rule.STARTER,
                mark.rule() == Mark.Rule.STARTER,
                Rule.LIMIT,
                mark.rule() == Mark.Rule.LIMIT,
                Rule.PARTS,
                !scheme.parts().isEmpty(),
                Rule.PENALTY,
                lateness.isLate(),
                Rule.POINTS,
                !entries.corrections().isEmpty());
        Set<Rule> rules = new TreeSet<>(finding.rules());
        source.ifPresent(only -> rules.addAll(only.ownership()));
        applies.keySet().stream().filter(applies::get).forEach(rules::add);
        return rules;
    }
}
