package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a report says of a failure: the rule, what was expected, what was found.
 *
 * @param rule the rule that is broken, if it is known which
 * @param failure all else
 * @param guarantee the sentence of the guarantee that the check is about, if it is about one
 * @param mistake the classic mistake whose symptom this is, as reports name it
 * @param clause the sentence of the clause that is broken, if the card has one; without a rule, that of the first page
 */
public record Message(
        Optional<Rule> rule,
        Failure failure,
        Optional<String> guarantee,
        Optional<String> mistake,
        Optional<String> clause) {

    /** The label of the part that quotes the first page. */
    public static final String PAGE_LABEL = "the page";

    /** So much of what was expected, and of what was found, is always told. */
    private static final int PART_CHARS_MIN = 40;

    private static final int AWKWARD_MAX = 3;

    /** What the card of that lab makes of a failure of that check. */
    static Message of(Lab lab, String check, Failure failure) {
        Optional<String> mistake = lab.classicMistakes().stream()
                .filter(one -> shows(one, check, failure))
                .findFirst()
                .map(ClassicMistake::toString);
        if (lab.statement(check).isPresent()) {
            // The failure of a shared check keeps its rule unseen: that tells classic mistakes and common causes.
            Failure kept = lab.isPageProperty(check) ? failure.withoutRule(lab) : failure;
            Optional<String> statement = statementOf(lab, check, failure).map(Clause::sentence);
            return new Message(Optional.empty(), kept, Optional.empty(), mistake, statement);
        }
        return new Message(
                failure.rule().flatMap(lab::rule),
                failure,
                lab.guarantee(check).map(Guarantee::sentence),
                mistake,
                failure.clause().flatMap(lab::clause).map(Clause::sentence));
    }

    /**
     * The words of the first page that fit a failure: those that it cites, or else those of its check. The determinism
     * check has none for a failure that is not about determinism.
     */
    static Optional<Clause> statementOf(Lab lab, String check, Failure failure) {
        boolean isBesideThePoint = lab.exercise()
                .determinism()
                .filter(named -> named.check().equals(check) && !failure.rule().equals(Optional.of(named.rule())))
                .isPresent();
        return isBesideThePoint
                ? Optional.empty()
                : failure.clause().flatMap(lab::statement).or(() -> lab.statement(check));
    }

    /** The same about the rule alone: without guarantee and classic mistake. */
    public Message ofRuleAlone() {
        return new Message(rule, failure, Optional.empty(), Optional.empty(), clause);
    }

    /** A crash, a time-out and a TODO name no rule, and so are no symptom. */
    static boolean shows(ClassicMistake mistake, String check, Failure failure) {
        return failure.rule()
                .filter(rule -> mistake.isShownBy(check, rule, failure.symptom()))
                .isPresent();
    }

    /**
     * One part.
     *
     * @param label {@code guarantee}, {@code mistake}, {@code rule S1}, {@code the page},
     *     {@code expected}, {@code found}, {@code note}, {@code given} or {@code test}
     * @param text what it says, in one line or several
     */
    public record Part(String label, String text) {}

    /** The parts that there are; what was found is always one. */
    public List<Part> parts() {
        List<Part> parts = findings();
        counterexample().ifPresent(arguments -> parts.add(new Part("given", arguments)));
        failure.statement().ifPresent(source -> parts.add(new Part("test", source)));
        return parts;
    }

    /** The words of the first page that the check tests, if the course marks by that page. */
    public Optional<String> quote() {
        return clause.filter(any -> rule.isEmpty());
    }

    /** The arguments with which a property has failed. They do not matter if the class stopped at a TODO. */
    public Optional<String> counterexample() {
        return failure.arguments().filter(any -> failure.todo().isEmpty());
    }

    private List<Part> findings() {
        List<Part> parts = new ArrayList<>();
        guarantee.ifPresent(sentence -> parts.add(new Part("guarantee", sentence)));
        mistake.ifPresent(
                name -> parts.add(new Part("mistake", name + ": this symptom of a classic mistake prevents a pass")));
        clause.or(() -> rule.map(Rule::sentence))
                .filter(any -> failure.todo().isEmpty())
                .ifPresent(
                        sentence -> parts.add(new Part(rule.map(Message::label).orElse(PAGE_LABEL), sentence)));
        failure.expected().ifPresent(expected -> parts.add(new Part("expected", expected)));
        parts.add(new Part("found", found()));
        if (!failure.awkward().isEmpty() && failure.todo().isEmpty()) {
            parts.add(new Part("note", awkwardValues()));
        }
        return parts;
    }

    /** The label of the part that tells the broken rule. */
    public static String label(Rule rule) {
        return "rule " + rule;
    }

    private String awkwardValues() {
        List<String> values = failure.awkward();
        String more = values.size() > AWKWARD_MAX ? " and " + (values.size() - AWKWARD_MAX) + " more" : "";
        return "with simpler values, this run does not fail in this way. It needs "
                + values.stream().limit(AWKWARD_MAX).collect(Collectors.joining(", ")) + more;
    }

    /** What happened. What is not written yet has not failed: nobody needs to know what was thrown there. */
    public String found() {
        return found(Failure.Display::lines);
    }

    private String found(Function<Failure.Display, String> form) {
        return failure.todo()
                .map(todo -> "not written yet: " + todo.text())
                .or(() -> failure.display().map(form))
                .orElse(failure.found());
    }

    /** The parts but the test's statement and arguments, a line each with its label; or what was found alone, without a label. */
    public String text() {
        List<Part> parts = findings();
        return parts.size() == 1
                ? found()
                : parts.stream().map(part -> part.label() + ": " + part.text()).collect(Collectors.joining("\n"));
    }

    /**
     * {@code S1, expected ALIVE at incarnation 4, found nothing}: the rule by its number only, and of what was found the
     * first line, since a drawing may follow. If that is too long, both are shortened, but keep the place where they
     * part.
     */
    public String inOneLine(int charsMax) {
        if (failure.expected().isEmpty()) {
            return found(Failure.Display::summary);
        }
        String start = rule.map(broken -> broken + ", ").orElse("") + "expected ";
        String middle = ", found ";
        ValueMismatch whole = new ValueMismatch(
                failure.expected().orElse("").replace('\n', ' '),
                found().lines().findFirst().orElse(""));
        int room = Math.max(2 * PART_CHARS_MIN, charsMax - start.length() - middle.length());
        int foundMax = Math.max(room / 2, room - whole.expected().length());
        ValueMismatch shown =
                whole.within(room - Math.min(foundMax, whole.found().length()), foundMax);
        return start + shown.expected() + middle + shown.found();
    }
}
