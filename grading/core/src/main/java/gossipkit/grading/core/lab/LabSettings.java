package gossipkit.grading.core.lab;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of {@code course.yaml} that is about one lab. */
final class LabSettings {

    private static final String DEADLINE = "deadline";
    private static final String PASS_MARK = "passMark";
    private static final String POINTS = "points";
    private static final String HINTS = "hints";
    private static final String GUARANTEES = "guarantees";
    private static final String MISTAKES = "classicMistakes";

    static final List<String> KEYS = List.of(DEADLINE, PASS_MARK, POINTS, HINTS, GUARANTEES, MISTAKES);

    private static final int FULL = 100;
    private static final int HINTS_MAX = 3;

    /** A day, a time, and a time zone such as {@code CET}, {@code +01:00} or {@code Europe/Paris}. */
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[ T](\\d?\\d:\\d\\d)(:\\d\\d)?( ?[A-Za-z+-][\\w/:+-]{0,40})?)?");

    private LabSettings() {}

    /** That lab as those settings make it. */
    static Lab apply(CardNode settings, Lab card, Optional<String> course) {
        Map<String, CardNode> keys = keys(settings, card);
        Map<String, Integer> points =
                find(keys, POINTS).map(node -> points(node, card)).orElse(Map.of());
        SortedSet<String> dropped = new TreeSet<>(points.keySet());
        dropped.removeIf(item -> points.get(item) > 0);
        Prerequisites needs = Prerequisites.of(card);
        boolean guarantees = find(keys, GUARANTEES)
                .map(CardNode::yesOrNo)
                .orElse(needs.ofGuarantees().stream().map(Item::id).noneMatch(dropped::contains));
        if (!guarantees && !card.guarantees().isEmpty()) {
            dropped.add(Item.GUARANTEES.id());
        }
        return card.with(
                find(keys, PASS_MARK).map(CardNode::percent).orElse(card.passMark()),
                item -> points.getOrDefault(item.id(), item.points()),
                find(keys, MISTAKES)
                        .map(node -> chosenMistakes(node, card, dropped))
                        .orElseGet(() -> needs.mistakesWithout(dropped)),
                new CourseTerms(
                        course,
                        find(keys, DEADLINE).map(LabSettings::deadline),
                        find(keys, HINTS).map(node -> node.number(0, HINTS_MAX)),
                        dropped));
    }

    private static Map<String, CardNode> keys(CardNode settings, Lab card) {
        settings.entriesIfAny().forEach((key, node) -> {
            if (!KEYS.contains(key) && card.item(key).isPresent()) {
                throw node.wrongKey("belongs below \"points:\", and further to the right");
            }
        });
        return settings.entriesAmong(KEYS, "key");
    }

    private static Optional<CardNode> find(Map<String, CardNode> keys, String key) {
        return Optional.ofNullable(keys.get(key));
    }

    /** Marks, pass marks and gradebooks all count in points of 100. */
    private static Map<String, Integer> points(CardNode all, Lab card) {
        Map<String, Integer> points = new HashMap<>();
        all.entriesAmong(card.items().stream().map(Item::id).toList(), "task")
                .forEach((item, node) -> points.put(item, node.number(0, FULL)));
        for (Part part : card.parts()) {
            boolean bonus = !part.equals(card.exercise());
            List<String> each = part.items().stream()
                    .map(item -> item.id() + " " + points.getOrDefault(item.id(), item.points()))
                    .toList();
            int sum = part.items().stream()
                    .mapToInt(item -> points.getOrDefault(item.id(), item.points()))
                    .sum();
            if (sum != FULL && !(bonus && sum == 0)) {
                throw all.wrongKey("of " + (bonus ? "the bonus of " : "") + card + " add up to " + sum + ", not to "
                        + FULL + ": " + (sum < FULL ? "add " : "take away ") + Math.abs(FULL - sum) + ". They are "
                        + String.join(", ", each));
            }
        }
        return points;
    }

    private static List<ClassicMistake> chosenMistakes(CardNode node, Lab card, Set<String> dropped) {
        List<String> known =
                card.classicMistakes().stream().map(ClassicMistake::letter).toList();
        List<String> letters = node.oneOrMoreTexts();
        for (String letter : letters) {
            if (!known.contains(letter)) {
                throw node.wrongKey("must be a list of some of these letters: " + known);
            }
        }
        List<ClassicMistake> chosen = card.classicMistakes().stream()
                .filter(mistake -> letters.contains(mistake.letter()))
                .toList();
        for (ClassicMistake mistake : chosen) {
            if (!dropped.isEmpty() && mistake.items().allMatch(dropped::contains)) {
                throw node.wrongKey("has " + mistake.letter() + ", which only the checks of a dropped task can see");
            }
        }
        return chosen;
    }

    private static String deadline(CardNode node) {
        Matcher parts = TIME.matcher(node.text().strip().replaceAll("\\h+", " "));
        if (!parts.matches()) {
            throw node.wrong("must look like 2027-03-01 or 2027-03-01 23:59, which is the 1st of March");
        }
        try {
            LocalDate day = LocalDate.parse(parts.group(1));
            if (parts.group(2) == null) {
                return day.toString();
            }
            String hour = parts.group(2).replaceFirst("^\\d:", "0$0");
            LocalTime time =
                    LocalTime.parse(hour + Optional.ofNullable(parts.group(3)).orElse(""));
            String zone = Optional.ofNullable(parts.group(4)).orElse("").strip();
            return (day + " " + time + " " + (zone.equals("Z") ? "UTC" : zone)).strip();
        } catch (DateTimeParseException e) {
            throw node.wrong("is not a day or a time that exists: " + parts.group());
        }
    }

    /** The other way round. */
    static void write(Lab lab, ObjectNode settings) {
        CourseTerms terms = lab.terms();
        terms.deadline().ifPresent(deadline -> settings.put(DEADLINE, deadline));
        terms.hints().ifPresent(hints -> settings.put(HINTS, hints));
        settings.put(PASS_MARK, lab.passMark()).put(GUARANTEES, !terms.drops(Item.GUARANTEES.id()));
        ArrayNode letters = settings.putArray(MISTAKES);
        lab.classicMistakes().forEach(mistake -> letters.add(mistake.letter()));
        ObjectNode points = settings.putObject(POINTS);
        lab.items().forEach(item -> points.put(item.id(), item.points()));
        terms.dropped().stream()
                .filter(item -> !item.equals(Item.GUARANTEES.id()))
                .forEach(item -> points.put(item, 0));
    }
}
