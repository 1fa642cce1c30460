package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.diagram.BeliefChart;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.FailedStep;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One check in a report. All text in it is safe to print.
 *
 * @param id the check's id
 * @param essential whether its item is worth nothing without it
 * @param hidden whether learners are not to know more of it than its outcome
 * @param rules the rules that it checks
 * @param outcome what came of it
 * @param broken those of the rules that it is about which it did not earn: the one that the failure names, or all if it
 *     names none
 * @param message why it did not pass
 * @param hints from a question to nearly the answer, if it did not pass
 * @param replay the token of the failing run
 * @param diagram the run that is told of
 * @param alone whether one member runs in it, among others that the check plays
 * @param history whether that run was generated, and is no scene that was written for one purpose
 * @param suspects where its cause may be; only the first failure of a report has any
 * @param worth its part of the points of its task, if the checks of that task have different weights
 */
public record CheckReport(
        String id,
        boolean essential,
        boolean hidden,
        List<Rule> rules,
        Outcome outcome,
        List<Rule> broken,
        Optional<Message> message,
        List<String> hints,
        Optional<String> replay,
        Optional<Diagram> diagram,
        boolean alone,
        boolean history,
        Suspects suspects,
        Optional<Points> worth) {

    /** Cached grades have only these words for it. */
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("ran out of memory|threw OutOfMemoryError");

    /** Makes the text safe to print. */
    public CheckReport {
        replay = replay.map(token -> Harmless.line(token, Harmless.CHARS_MAX));
    }

    /** What a report says of that result. */
    public static CheckReport of(CheckResult result) {
        CheckInfo check = result.check();
        Optional<Story> story = result.story();
        return new CheckReport(
                check.id(),
                check.essential(),
                check.hidden(),
                check.rules(),
                result.outcome(),
                broken(result),
                result.failure().map(failure -> Message.of(check.lab(), check.id(), failure)),
                check.lab().terms().allowed(HintSelector.of(check, result.outcome(), result.failure())),
                result.token().map(Token::toString),
                story.filter(run -> result.outcome() != Outcome.NOT_RUN).flatMap(run -> diagram(run, result)),
                story.map(CheckReport::isAlone).orElse(false),
                result.playsHistory(),
                Suspects.NONE,
                Optional.empty());
    }

    private static Optional<Diagram> diagram(Story run, CheckResult result) {
        Optional<String> about = result.failure().flatMap(Failure::about);
        Optional<FailedStep> step = result.failure().flatMap(Failure::step);
        if (!result.check().isGuarantee() || result.outcome() != Outcome.FAILED) {
            return Diagram.of(run, about, result.prints(), result.calls(), step);
        }
        List<String> states = result.run().orElseThrow() instanceof TracedRun traced
                ? traced.words().states()
                : List.of();
        return Diagram.ofBrokenGuarantee(run, about, result.prints(), result.calls(), step)
                .map(diagram -> diagram.with(BeliefChart.of(run, result.calls(), about, states)));
    }

    private static List<Rule> broken(CheckResult result) {
        List<Rule> rules = result.check().rules();
        Lab lab = result.check().lab();
        if (result.passed()) {
            return List.of();
        }
        return result.failure()
                .flatMap(Failure::rule)
                .flatMap(lab::rule)
                .filter(rules::contains)
                .map(List::of)
                .orElse(rules);
    }

    private static boolean isAlone(Story story) {
        return story.alone()
                || story.events().stream()
                                .flatMap(CheckReport::running)
                                .distinct()
                                .count()
                        == 1;
    }

    private static Stream<String> running(Event event) {
        return switch (event) {
            case Event.Called called -> Stream.of(called.member());
            case Event.Changed changed -> Stream.of(changed.member());
            case Event.Sent _, Event.Returned _, Event.Arrived _, Event.Lost _, Event.Crashed _, Event.Noted _ ->
                Stream.empty();
        };
    }

    /** Whether it only waits for something that is not written yet: the class threw at a TODO. */
    public boolean isUnwritten() {
        return todo().isPresent();
    }

    /** Whether the class was seen to do wrong in it: not merely to stop at a TODO, or to be cut off. */
    public boolean isViolated() {
        return outcome == Outcome.FAILED || outcome == Outcome.CRASHED && !isUnwritten();
    }

    /** Whether the run of a guarantee has measured the opposite. A run that is stopped for a flood names a rule. */
    public boolean breaksGuarantee() {
        return outcome == Outcome.FAILED && !blamesRule();
    }

    private boolean blamesRule() {
        return message.flatMap(told -> told.failure().rule()).isPresent();
    }

    /** The TODO that stopped it, if one did. */
    public Optional<Todo> todo() {
        return message.flatMap(told -> told.failure().todo());
    }

    /** Whether it is the check of a guarantee. */
    public boolean isGuarantee() {
        return rules.isEmpty() && id.startsWith(Item.GUARANTEES.id() + ".");
    }

    /** The classic mistake whose symptom it has seen, as reports name it. */
    public Optional<String> classicMistake() {
        return message.flatMap(Message::mistake);
    }

    /** Whether it has seen one. */
    public boolean showsClassicMistake() {
        return classicMistake().isPresent();
    }

    /** Whether only the first page explains its failure, as with each of that page's properties. */
    boolean quotesPage() {
        return message.flatMap(Message::quote).isPresent() && !blamesRule();
    }

    /** Whether it ran only to find a classic mistake, and failed in another way. The cause may lie in any task. */
    public boolean failsBesideItsPurpose(Lab lab) {
        return lab.onlySeeksSymptom(id) && !passed() && !showsClassicMistake();
    }

    /** Whether it failed with the symptom of that mistake. */
    public boolean shows(ClassicMistake mistake) {
        return message.filter(told -> Message.shows(mistake, id, told.failure()))
                .isPresent();
    }

    /** The same in the words of that lab's card, which may have changed since the check ran. */
    public CheckReport toldBy(Lab lab) {
        Optional<Message> anew = message.map(told -> Message.of(lab, id, told.failure()));
        return explainedBy(
                anew,
                lab.terms().allowed(hints),
                replay,
                diagram,
                lab.terms().allowsHint(Suspects.FROM_HINT) ? suspects : Suspects.NONE);
    }

    /** What the member held when the check failed, if the lab tells it. */
    public Optional<StateTable> state() {
        return message.flatMap(told -> told.failure().state());
    }

    /** Whether its diagram has lines that the subject printed. */
    public boolean showsPrinted() {
        return diagram.filter(run -> !run.printed().isEmpty()).isPresent();
    }

    /** How many steps of help there are: its hints, and its suspects with one of them. */
    public int hintSteps() {
        return Math.max(hints.size(), suspects.lines().isEmpty() ? 0 : Suspects.FROM_HINT);
    }

    /** As many of the hints as are to be shown. */
    public List<String> hints(int steps) {
        return hints.stream().limit(steps).toList();
    }

    /**
     * How to run the failing run again, for a reader who calls the kit in that way.
     *
     * @param subject the subject as the user would type it again
     */
    public Optional<String> replayCommand(KitCommand kit, String subject) {
        return replay.map(token -> kit.line("replay", token, subject));
    }

    /** The same under that name, with only its outcome and those of the rules that it is about. */
    CheckReport unnamed(String name, List<Rule> told) {
        return new CheckReport(
                name,
                essential,
                hidden,
                rules.stream().filter(told::contains).toList(),
                outcome,
                broken.stream().filter(told::contains).toList(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                alone,
                history,
                Suspects.NONE,
                worth);
    }

    /** The same without what holds the seed. */
    public CheckReport withoutSeed() {
        return explainedBy(message, hints, Optional.empty(), diagram.map(Diagram::withoutSeed), suspects);
    }

    /** The same with the name of the check in place of its token, for a command that is short enough to type. */
    public CheckReport replayedByName() {
        return explainedBy(message, hints, replay.map(token -> id), diagram, suspects);
    }

    /** The same without the drawing of the run, for where there is no room for it. */
    public CheckReport withoutDiagram() {
        return explainedBy(message, hints, replay, Optional.empty(), suspects);
    }

    /** The same with those suspects. */
    public CheckReport withSuspects(Suspects found) {
        return explainedBy(message, hints, replay, diagram, found);
    }

    /** This check with what it is worth now. */
    public CheckReport withWorth(Optional<Points> points) {
        return new CheckReport(
                id, essential, hidden, rules, outcome, broken, message, hints, replay, diagram, alone, history,
                suspects, points);
    }

    /** How many of its rows earn points although it has failed. */
    public int earningRows() {
        return message.map(told -> told.failure().rows()).orElse(0);
    }

    private CheckReport explainedBy(
            Optional<Message> text, List<String> help, Optional<String> token, Optional<Diagram> run, Suspects lines) {
        return new CheckReport(
                id, essential, hidden, rules, outcome, broken, text, help, token, run, alone, history, lines, worth);
    }

    /** In words: what follows the item in its id. */
    public String inWords() {
        return id.substring(id.indexOf('.') + 1).replace('-', ' ');
    }

    /** Whether a limit of steps, calls, time or memory has stopped it, or one of its rows. */
    public boolean hitLimit() {
        return outcome == Outcome.TIMED_OUT
                || outcome == Outcome.CRASHED
                        && message.filter(told ->
                                        OUT_OF_MEMORY.matcher(told.found()).find())
                                .isPresent();
    }

    /** Whether it was skipped or given up, and so says nothing about the code. */
    public boolean didNotRun() {
        return outcome == Outcome.NOT_RUN;
    }

    /** Whether it earned points. */
    public boolean passed() {
        return outcome == Outcome.PASSED;
    }

    /** What failures of one group share: a rule, a statement, a line, a compile error, or that calls do not end. */
    Object cause() {
        Optional<Failure> failure = message.map(Message::failure);
        if (failure.isPresent() && (outcome == Outcome.TIMED_OUT || didNotRun())) {
            return outcome;
        }
        return failure.<Object>flatMap(Failure::rule)
                .or(() -> failure.flatMap(Failure::clause))
                .or(() -> failure.flatMap(Failure::place))
                .or(() -> failure.flatMap(Failure::compileError))
                .orElse(id);
    }

    /** Whether it breaks a rule or a clause on which that guarantee depends. */
    boolean endangers(Guarantee guarantee) {
        return message.map(Message::failure).stream()
                .flatMap(failure -> Stream.concat(failure.rule().stream(), failure.clause().stream()))
                .anyMatch(guarantee.dependsOn()::contains);
    }

    /** Whether both have one cause, or throw the same exception at no certain line, as a stack overflow does. */
    boolean stopsLike(CheckReport other) {
        return cause().equals(other.cause())
                || exceptionWithoutLine().isPresent() && exceptionWithoutLine().equals(other.exceptionWithoutLine());
    }

    private Optional<String> exceptionWithoutLine() {
        return message.map(Message::failure)
                .filter(failure -> failure.place().isEmpty())
                .flatMap(Failure::exception);
    }
}
