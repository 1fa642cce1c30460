package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.tests.RuleBroken;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the card of a lab. */
public final class LabCard {

    private static final int LAST = 100;

    private final CardNode card;
    private final ProjectJar files;
    private int rulesSoFar;
    private final Set<String> essential = new TreeSet<>();
    private final Map<String, List<String>> hints = new TreeMap<>();
    private final Map<String, Clause> clauses = new TreeMap<>();

    private LabCard(CardNode card, ProjectJar files) {
        this.files = files;
        this.card = card;
    }

    /**
     * @param files those of its project, if the lab is an imported one
     * @throws UsageError if something in the card is missing or wrong, with the line
     */
    public static Lab read(CardNode card, ProjectJar files) {
        return new LabCard(card, files).lab();
    }

    private Lab lab() {
        Part exercise = part(card.get("exercise"), false);
        Optional<Part> bonus = card.find("bonus").map(node -> part(node, true));

        List<ClassicMistake> mistakes = mistakes(exercise);
        return new Lab(
                card.get("id").text(),
                card.find("place").map(CardNode::number).orElse(LAST),
                card.get("title").text(),
                exercise.imported().isPresent() && card.find("hours").isEmpty()
                        ? Lab.Hours.UNKNOWN
                        : hours(card.get("hours")),
                card.get("passMark").percent(),
                exercise,
                bonus,
                card.find("simulation").map(node -> type(node, node.text())),
                card.find("over").map(LabCard::types).orElse(Map.of()),
                card.find("guarantees").map(all -> guarantees(all, exercise)).orElse(List.of()),
                mistakes,
                Collections.unmodifiableSet(essential),
                Collections.unmodifiableMap(hints),
                Collections.unmodifiableMap(clauses),
                card.find("page").map(page -> FirstPage.read(page, mistakes)),
                CourseTerms.NONE,
                JavaRelease.DEFAULT);
    }

    static Lab.Hours hours(CardNode hours) {
        return new Lab.Hours(hours.get("pass").number(), hours.get("all").number());
    }

    private Part part(CardNode part, boolean bonus) {
        Optional<Part.Imported> imported = part.find("imported").map(node -> imported(node, part.get("items")));
        List<Rule> rules = part.find("rules").map(CardNode::entries).orElse(Map.of()).entrySet().stream()
                .map(rule ->
                        new Rule(rule.getKey(), ++rulesSoFar, rule.getValue().text()))
                .toList();
        part.find("clauses").map(CardNode::entries).orElse(Map.of()).forEach((id, node) -> addClause(id, node, rules));
        Map<String, BigDecimal> stated = statedPoints(part.get("items"), imported.isPresent() ? 0 : 1);
        Map<String, BigDecimal> points = TaskPoints.scaled(stated);
        List<Item> items = new ArrayList<>();
        part.get("items").entries().forEach((id, item) -> {
            if (imported.isEmpty()) {
                CheckWeights.refuseIn(item);
            }
            items.add(new Item(id, bonus, items.size() + 1, item.get("category").text(), points.get(id)));
            (imported.isPresent() ? item.find("essential") : Optional.of(item.get("essential")))
                    .ifPresent(check -> essential.add(id + "." + check.text()));
            item.find("hints")
                    .map(CardNode::entries)
                    .orElse(Map.of())
                    .forEach((check, texts) -> hints.put(id + "." + check, texts.oneOrMoreTexts()));
        });

        Class<?> type = imported.isPresent()
                ? Object.class
                : type(part.get("implements"), part.get("implements").text());
        return new Part(
                part.get("class").text(),
                type,
                imported.isPresent() ? List.of() : parameters(part.get("constructor")),
                rules,
                List.copyOf(items),
                Collections.unmodifiableMap(stated),
                part.find("queries").map(node -> methods(node, type)).orElse(List.of()),
                part.find("calls").map(CardNode::texts).orElse(List.of()),
                part.find("view").map(CardNode::text),
                part.find("determinism").map(node -> determinism(node, rules)),
                imported);
    }

    private static List<Class<?>> parameters(CardNode constructor) {
        return constructor.texts().stream()
                .<Class<?>>map(name -> type(constructor, name))
                .toList();
    }

    private Part.Imported imported(CardNode node, CardNode items) {
        return new Part.Imported(
                new Project(card.get("id").text(), files),
                new TreeSet<>(node.texts("leftOut")),
                Math.max(1, node.find("limitFactor").map(CardNode::number).orElse(1)),
                new CheckWeights(items.entries()),
                node.find("locale").map(LabCard::locale).orElse(Locale.ENGLISH.toLanguageTag()),
                node.find("testsOnly").map(CardNode::yesOrNo).orElse(false));
    }

    private static String locale(CardNode tag) {
        if (!tag.text().matches("[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-[0-9]{3})?")) {
            throw tag.wrong("must be a language tag, such as en-US or de-AT");
        }
        return tag.text();
    }

    private static Map<String, BigDecimal> statedPoints(CardNode items, int least) {
        Map<String, BigDecimal> stated = new LinkedHashMap<>();
        items.entries().forEach((id, item) -> stated.put(id, points(item.get("points"), least)));
        long withPoints =
                stated.values().stream().filter(points -> points.signum() > 0).count();
        if (withPoints > TaskPoints.TASKS_MAX) {
            throw items.wrongKey("has " + withPoints + " tasks with points, but only " + TaskPoints.TASKS_MAX
                    + " can each be worth " + TaskPoints.TENTH + " of the 100. Merge tasks, or remove some");
        }
        return stated;
    }

    private static BigDecimal points(CardNode node, int least) {
        BigDecimal points = node.points();
        if (points.intValue() < least) {
            throw node.wrong(
                    "must be at least " + least + ". To drop a task, give it 0 points in the course.yaml of a course");
        }
        return points;
    }

    private void addClause(String id, CardNode clause, List<Rule> rules) {
        Rule rule = rule(RuleBroken.ruleOf(id), rules)
                .orElseThrow(() -> clause.wrong("must begin with one of the rules above it, as in RULE.name"));
        String sentence = id.equals(rule.id())
                ? clause.find("says").map(CardNode::text).orElse(rule.sentence())
                : clause.get("says").text();
        clauses.put(id, new Clause(id, sentence, clause.get("hints").texts()));
    }

    private static Optional<Rule> rule(String id, List<Rule> rules) {
        return rules.stream().filter(rule -> rule.id().equals(id)).findFirst();
    }

    private static List<String> methods(CardNode names, Class<?> type) {
        for (String name : names.texts()) {
            if (Stream.of(type.getMethods()).map(Method::getName).noneMatch(name::equals)) {
                throw names.wrong("names a method that " + type.getSimpleName() + " does not have: " + name);
            }
        }
        return names.texts();
    }

    private static Part.Determinism determinism(CardNode node, List<Rule> rules) {
        CardNode rule = node.get("rule");
        CardNode check = node.get("check");
        if (rule(RuleBroken.ruleOf(rule.text()), rules).isEmpty()) {
            throw rule.wrong("is not among the rules: " + rule.text());
        }
        return new Part.Determinism(rule.text(), check.text());
    }

    private static Map<String, Class<?>> types(CardNode names) {
        Map<String, Class<?>> types = new TreeMap<>();
        names.entries().forEach((lab, name) -> types.put(lab, type(name, name.text())));
        return types;
    }

    private static Class<?> type(CardNode node, String name) {
        try {
            return Contract.typeNamed(name);
        } catch (ClassNotFoundException e) {
            throw node.wrong("names a class that does not exist: " + name);
        }
    }

    private List<Guarantee> guarantees(CardNode all, Part exercise) {
        List<Guarantee> guarantees = new ArrayList<>();
        all.entries().forEach((name, node) -> {
            Guarantee guarantee = new Guarantee(
                    Item.GUARANTEES.id() + "." + name,
                    node.get("says").text(),
                    node.find("with")
                            .map(ids -> Prerequisites.tasks(ids, exercise.items()))
                            .orElse(List.of()),
                    node.find("dependsOn")
                            .map(ids -> rulesOrClauses(ids, exercise))
                            .orElse(List.of()));
            guarantees.add(guarantee);
            guarantee
                    .possibleChecks()
                    .forEach(check -> hints.put(check, node.get("hints").texts()));
        });
        return List.copyOf(guarantees);
    }

    private List<String> rulesOrClauses(CardNode ids, Part exercise) {
        for (String id : ids.oneOrMoreTexts()) {
            if (!clauses.containsKey(id) && rule(id, exercise.rules()).isEmpty()) {
                throw ids.wrongKey("names \"" + id + "\", which is neither a rule nor a clause");
            }
        }
        return ids.oneOrMoreTexts();
    }

    private List<ClassicMistake> mistakes(Part exercise) {
        return card.find("classicMistakes").map(CardNode::entries).orElse(Map.of()).entrySet().stream()
                .map(mistake -> mistake(mistake.getKey(), mistake.getValue(), exercise))
                .toList();
    }

    private static ClassicMistake mistake(String letter, CardNode mistake, Part exercise) {
        CardNode id = mistake.get("rule");
        Rule broken =
                rule(id.text(), exercise.rules()).orElseThrow(() -> id.wrong("is not among the rules: " + id.text()));
        Optional<CardNode> marking = mistake.find("symptomIn");
        if (marking.isPresent() && mistake.find("checks").isPresent()) {
            throw mistake.wrong("has both symptomIn and checks: keep one");
        }
        return new ClassicMistake(
                letter,
                mistake.get("name").text(),
                broken,
                marking.orElseGet(() -> mistake.get("checks")).texts(),
                marking.isPresent());
    }
}
