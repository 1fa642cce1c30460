package gossipkit.grading.core.lab;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.UsageError;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A lab, as its card says: the file {@code lab.yaml} beside its checks.
 *
 * @param id its {@link LabName}
 * @param place in the course, from 1; labs of the same place come by name
 * @param title what it is about
 * @param hours how long it takes
 * @param passMark the share of the points that passes, in percent
 * @param exercise the learner's class
 * @param bonus a second class, which is reported separately
 * @param simulation a {@link gossipkit.tests.simulation.SimulatedLab}, if its members form clusters
 * @param over the same, with members of another lab below them, by the name of that lab
 * @param guarantees what nobody passes without, in the order of the instructions
 * @param classicMistakes the mistakes that nobody passes with, in the order of their letters
 * @param essential the ids of the checks without which an item is worth nothing
 * @param hints of the checks that have their own, by the check's id
 * @param clauses the single demands of the rules, by their ids
 * @param page its first page, if that has properties of its own
 * @param terms what else a course says of it. Its points and its pass mark are the course's already
 * @param java the release that submissions, learners' tests and the course's own sources are compiled for
 */
public record Lab(
        String id,
        int place,
        String title,
        Hours hours,
        int passMark,
        Part exercise,
        Optional<Part> bonus,
        Optional<Class<?>> simulation,
        Map<String, Class<?>> over,
        List<Guarantee> guarantees,
        List<ClassicMistake> classicMistakes,
        Set<String> essential,
        Map<String, List<String>> hints,
        Map<String, Clause> clauses,
        Optional<FirstPage> page,
        CourseTerms terms,
        JavaRelease java) {

    private static final Map<Class<?>, Object> SERVICES = new ConcurrentHashMap<>();

    /**
     * What learners need for a lab who know Java.
     *
     * @param pass until it is passed
     * @param all for all of its points, without the bonus
     */
    public record Hours(int pass, int all) {

        /** Of a lab whose card does not say. */
        public static final Hours UNKNOWN = new Hours(0, 0);

        /** {@code 4 to 6}, for a table. */
        public String text() {
            return equals(UNKNOWN) ? "-" : pass == all ? Integer.toString(all) : pass + " to " + all;
        }
    }

    /** This lab, compiled for that release. */
    public Lab with(JavaRelease release) {
        return with(passMark, Item::points, classicMistakes, terms, release);
    }

    /** This lab in another marking, with the course's other settings. */
    public Lab with(Marking marking) {
        return with(passMark, Item::points, classicMistakes, terms.with(terms.dropped(), marking), java);
    }

    /** The same as a course sets it. What is dropped is not in it. */
    Lab with(
            int mark,
            Function<Item, BigDecimal> points,
            List<ClassicMistake> mistakes,
            CourseTerms others,
            JavaRelease release) {
        return new Lab(
                id,
                place,
                title,
                hours,
                mark,
                exercise.with(points, others),
                bonus.map(part -> part.with(points, others)),
                simulation,
                over,
                guarantees.stream()
                        .filter(one -> !others.dropsCheck(one.check()))
                        .map(one -> one.withoutDroppedLaterTasks(others))
                        .toList(),
                mistakes,
                essential,
                hints,
                clauses,
                page,
                others,
                release);
    }

    /** The same without those tasks and checks, for a worker: the batch that it works for awards the points. */
    public Lab without(Collection<String> dropped) {
        return with(passMark, Item::points, classicMistakes, terms.with(dropped, marking()), java);
    }

    public Marking marking() {
        return terms.marking();
    }

    /** This lab, and then this lab as its first page marks it, if that has properties. */
    public Stream<Lab> withEachSetOfChecks() {
        return Stream.concat(Stream.of(this), byPage().stream());
    }

    /** This lab as its first page marks it; empty if that page has no properties. */
    public Optional<Lab> byPage() {
        return page.map(any -> with(Marking.PAGE));
    }

    /** How long it takes in its marking. A short lab without a first page takes as long as a pass. */
    public Hours hoursInCourse() {
        return marking().isShort() ? page.map(FirstPage::hours).orElse(new Hours(hours.pass(), hours.pass())) : hours;
    }

    /** Whether the properties of the first page mark that task. The page says nothing of the bonus. */
    public boolean marksByPage(Item task) {
        return marking() == Marking.PAGE && !task.bonus();
    }

    private Optional<FirstPage> pageInForce() {
        return page.filter(any -> marking() == Marking.PAGE);
    }

    /** The ids of the checks that have a {@link #statement}: the shared ones, then the properties as in lab.yaml. */
    List<String> statementIds() {
        return pageInForce().stream()
                .flatMap(first -> Stream.of(first.shared(), first.statements()))
                .flatMap(byId -> byId.keySet().stream())
                .toList();
    }

    /** Whether the course marks by the first page, and the check with that id is one of that page's own. */
    public boolean isPageProperty(String checkId) {
        return pageInForce()
                .filter(first -> first.statements().containsKey(checkId))
                .isPresent();
    }

    /** The sentence of the first page that the check with that id tests, if the course marks by that page. */
    public Optional<Clause> statement(String checkId) {
        return pageInForce()
                .map(first ->
                        first.statements().getOrDefault(checkId, first.shared().get(checkId)));
    }

    /** That sentence as a rule with the check's id, for the tables of a cohort. It is numbered after the lab's rules. */
    public Optional<Rule> statementAsRule(String checkId) {
        return statement(checkId)
                .map(found ->
                        new Rule(checkId, rules().size() + 1 + statementIds().indexOf(checkId), found.sentence()));
    }

    /** The rules in the words that learners are given. A first page takes the place of the exercise's rules. */
    public List<Rule> rulesInForce() {
        if (pageInForce().isEmpty()) {
            return rules();
        }
        Stream<Rule> statements =
                statementIds().stream().filter(id -> !terms.dropsCheck(id)).flatMap(id -> statementAsRule(id).stream());
        Stream<Rule> ofBonus = bonus.stream().flatMap(part -> part.rules().stream());
        return Stream.of(statements, addedRules().stream(), ofBonus)
                .flatMap(Function.identity())
                .toList();
    }

    /** For an error about a check that this lab lacks: says so if its marking may be the cause, and is empty otherwise. */
    public String noteOnMarking(String checkId) {
        if (marking() == Marking.PAGE) {
            return " with \"rules: page\"";
        }
        return byPage().flatMap(lab -> lab.statement(checkId)).isPresent()
                ? " without a course that sets \"rules: page\""
                : "";
    }

    /** Whether the check with that id runs only to find a classic mistake, so that no other failure of it counts. */
    public boolean onlySeeksSymptom(String checkId) {
        return marking() == Marking.PAGE
                && !essential.contains(checkId)
                && page.orElseThrow().symptomChecks().contains(checkId);
    }

    /** The learner's class, and that of the bonus if there is one. */
    public List<Part> parts() {
        return Stream.concat(Stream.of(exercise), bonus.stream()).toList();
    }

    /** Whether {@code lab import} has made it of an ordinary exercise. */
    public boolean isImported() {
        return exercise.imported().isPresent();
    }

    /** Whether learners get the reference, and only their tests of it are graded. */
    public boolean isTestsOnly() {
        return exercise.imported().filter(Part.Imported::testsOnly).isPresent();
    }

    /** @throws UsageError if learners write no code that the command could work on */
    public void requireCodeFor(String command) {
        if (isTestsOnly()) {
            throw new UsageError("kit " + command + " does not work here: in the lab " + id
                    + ", learners write only tests. In a handout, run " + KitCommand.of("grade", id)
                    + ". For marks, run " + KitCommand.of("batch", "DIR", "--lab", id));
        }
    }

    /** Whether this grader lacks the checks that earn the points of that task, because they are hidden. */
    public boolean withholds(Item task) {
        return project().index(Project.HIDDEN_TASKS, false).orElse(List.of()).contains(task.id());
    }

    /** Whether this is the grader of an imported lab that learners can read. */
    public boolean mayLackHiddenTests() {
        return project().index(Project.HIDDEN_TASKS, false).isPresent();
    }

    /** The same with no points for the tasks that this grader cannot grade. */
    Lab withVisiblePoints() {
        return with(passMark, task -> withholds(task) ? BigDecimal.ZERO : task.points(), classicMistakes, terms, java);
    }

    /** The teacher's project. That of a lab which was written for the kit is empty. */
    public Project project() {
        return exercise.imported().map(Part.Imported::project).orElse(Project.EMPTY);
    }

    /** This lab's side of a seam. An imported lab's is a service, so that no layer depends on the code for such labs. */
    public <T> T choose(Class<T> seam, T builtIn) {
        return isImported()
                ? seam.cast(SERVICES.computeIfAbsent(
                        seam,
                        type -> ServiceLoader.load(type, type.getClassLoader())
                                .findFirst()
                                .orElseThrow()))
                : builtIn;
    }

    /** Multiplies the limits of steps and calls. */
    public int limitFactor() {
        return exercise.imported().map(Part.Imported::limitFactor).orElse(1);
    }

    /** The default locale of its tests, as a language tag. */
    public String locale() {
        return exercise.imported().map(Part.Imported::locale).orElse(Locale.ENGLISH.toLanguageTag());
    }

    /** The ids of the tests that are no checks. */
    public Set<String> leftOut() {
        return exercise.imported().map(Part.Imported::leftOut).orElse(Set.of());
    }

    /** The interface through which checks call the learner's class; empty if they call the class itself. */
    public Optional<Class<?>> api() {
        return isImported() ? Optional.empty() : Optional.of(exercise.type());
    }

    /** How its checks share the points of their tasks. */
    public CheckWeights weights() {
        return exercise.imported().map(Part.Imported::weights).orElse(CheckWeights.EQUAL);
    }

    /** The package of what the learner's class speaks of. */
    public String vocabulary() {
        return api().map(Class::getPackageName).orElse("gossipkit." + LabName.inJava(id));
    }

    /** All items, those of the bonus last. */
    public List<Item> items() {
        return parts().stream().flatMap(part -> part.items().stream()).toList();
    }

    /** The items of the bonus; none if there is no bonus. */
    public List<Item> bonusItems() {
        return bonus.map(Part::items).orElse(List.of());
    }

    /** The item with that id. */
    public Optional<Item> item(String itemId) {
        return items().stream().filter(item -> item.id().equals(itemId)).findFirst();
    }

    /** Whether the task with that id belongs to the bonus, even if the course drops it. */
    public boolean isBonusTask(String itemId) {
        return Labs.defaults(id).item(itemId).map(Item::bonus).orElse(false);
    }

    /** Whether the course drops no task of the exercise. */
    public boolean hasAllTasks() {
        return Labs.defaults(id).exercise.items().stream().map(Item::id).noneMatch(terms::drops);
    }

    /** The classic mistakes, and those that the course waives. */
    public List<ClassicMistake> allClassicMistakes() {
        return Labs.defaults(id).classicMistakes;
    }

    /** Whether the check with that id runs a guarantee with a later task that the course drops. */
    public boolean runsWithDroppedTask(String checkId) {
        return Labs.defaults(id)
                .laterTask(checkId)
                .map(Item::id)
                .filter(terms::drops)
                .isPresent();
    }

    /** The guarantee that the check with that id is about. */
    public Optional<Guarantee> guarantee(String checkId) {
        return guarantees.stream()
                .filter(one ->
                        checkId.startsWith(one.check()) && one.possibleChecks().anyMatch(checkId::equals))
                .findFirst();
    }

    /** The later task with which the check with that id runs a guarantee. Such a check does not decide the pass. */
    public Optional<Item> laterTask(String checkId) {
        return guarantee(checkId)
                .flatMap(one -> one.laterTasks().stream()
                        .filter(task -> one.checkWith(task).equals(checkId))
                        .findFirst());
    }

    /** Whether that check of a guarantee decides the pass. */
    public boolean decidesPass(String checkId) {
        return guarantee(checkId).map(one -> one.check().equals(checkId)).orElse(true);
    }

    /** All rules: those of the exercise, of the bonus, and of the course. */
    public List<Rule> rules() {
        return Stream.concat(parts().stream().flatMap(part -> part.rules().stream()), addedRules().stream())
                .toList();
    }

    /** The rules that the course adds. A submission passes only if it keeps them. */
    public List<Rule> addedRules() {
        return terms.addedRules();
    }

    Lab withAddedRules(List<Rule> rules) {
        return with(passMark, Item::points, classicMistakes, terms.withAddedRules(rules), java);
    }

    /** The rule with that id. */
    public Optional<Rule> rule(String ruleId) {
        return rules().stream().filter(rule -> rule.id().equals(ruleId)).findFirst();
    }

    /** The clause with that id. */
    public Optional<Clause> clause(String clauseId) {
        return Optional.ofNullable(clauses.get(clauseId));
    }

    /** What is kept of it in JSON. Whoever reads that gets the lab as it is today. */
    @JsonValue
    @Override
    public String toString() {
        return id;
    }

    @JsonCreator
    static Lab named(String id) {
        return Labs.of(id);
    }

    /** A lab stays the same lab when a course changes it, so its name is enough to tell it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Lab lab && lab.id.equals(id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
