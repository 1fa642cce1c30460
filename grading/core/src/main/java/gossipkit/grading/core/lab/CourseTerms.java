package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.UsageError;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The settings of {@code course.yaml} for one lab, apart from its points and its pass mark.
 *
 * @param deadline as it is shown: {@code 2027-03-01 23:59}
 * @param hints how many hints a report gives for a failure, if the course fixes that number
 * @param dropped the ids of the tasks and checks that are not graded; {@link Item#GUARANTEES} stands for all guarantees
 * @param parts what each part of the final mark is worth, in the course's order; empty if only the code counts
 * @param maxIfNotPassed the most that a score without a pass counts as
 * @param autograderPoints what Gradescope awards if all that the kit grades there is correct
 * @param marking which checks run, and which of them earn points
 * @param addedRules the course's own rules. A submission passes only if it keeps them
 */
public record CourseTerms(
        Optional<String> course,
        Optional<String> deadline,
        Optional<Integer> hints,
        SortedSet<String> dropped,
        Optional<LatePolicy> late,
        Map<String, Integer> parts,
        Optional<Integer> maxIfNotPassed,
        Optional<BigDecimal> autograderPoints,
        Marking marking,
        List<Rule> addedRules) {

    public static final CourseTerms NONE = named(Optional.empty());

    /** A time without a zone has surely passed only when it has passed everywhere. */
    private static final ZoneId LAST_ZONE = ZoneOffset.ofHours(-12);

    public CourseTerms {
        dropped = Collections.unmodifiableSortedSet(new TreeSet<>(dropped));
        parts = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
    }

    /** The terms of a lab for which a course sets nothing. */
    static CourseTerms named(Optional<String> course) {
        return new CourseTerms(
                course,
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Marking.RULES,
                List.of());
    }

    CourseTerms with(Collection<String> otherDropped, Marking otherMarking) {
        return new CourseTerms(
                course,
                deadline,
                hints,
                new TreeSet<>(otherDropped),
                late,
                parts,
                maxIfNotPassed,
                autograderPoints,
                otherMarking,
                addedRules);
    }

    CourseTerms withAddedRules(List<Rule> rules) {
        return new CourseTerms(
                course, deadline, hints, dropped, late, parts, maxIfNotPassed, autograderPoints, marking, rules);
    }

    public Optional<Deadline> due() {
        return deadline.map(text -> Deadline.parse(text, UsageError::new));
    }

    /** Whether the last accepted day has passed, for a learner without an extension. Without a late policy, that is the deadline. */
    public boolean isFinishedAt(Instant now) {
        long lastDay = late.map(LatePolicy::lastAcceptedDay).orElse(0L);
        if (deadline.isEmpty() || lastDay == Long.MAX_VALUE) {
            return false;
        }
        Deadline due = due().orElseThrow();
        LocalDateTime end = late.orElse(LatePolicy.DEFAULT).endOfDay(due.lastMinute(), lastDay);
        return !now.isBefore(end.atZone(due.zoneId().orElse(LAST_ZONE)).toInstant());
    }

    public boolean drops(String task) {
        return dropped.contains(task);
    }

    /** Whether the check with that id is dropped, alone or with its task. */
    public boolean dropsCheck(String check) {
        return dropped.contains(check) || drops(CheckInfo.taskOf(check));
    }

    /** The ids of the checks that are dropped one by one; only their ids have a dot. None is hidden. */
    public List<String> droppedChecks() {
        return dropped.stream().filter(id -> id.contains(".")).toList();
    }

    public Optional<String> noteOnDroppedChecks() {
        return droppedChecks().isEmpty()
                ? Optional.empty()
                : Optional.of("checks that this course does not grade: " + String.join(", ", droppedChecks()));
    }

    /** Whether a report may give or offer the hint with that number, from 1. */
    public boolean allowsHint(int number) {
        return hints.orElse(number) >= number;
    }

    public List<String> allowed(List<String> allHints) {
        return allHints.stream().limit(hints.orElse(allHints.size())).toList();
    }

    /** {@code Distributed Systems, due 2027-03-01}; empty if there is neither a name nor a deadline. */
    public Optional<String> heading() {
        Optional<String> due = deadline.map(time -> "due " + time);
        return course.map(name -> name + due.map(time -> ", " + time).orElse(""))
                .or(() -> due);
    }

    public String headingLine() {
        return heading().map(text -> text + "\n").orElse("");
    }

    /** Passes the name and the deadline, where there is one, under the keys that they have in JSON and XML reports. */
    public void forEachField(BiConsumer<String, String> field) {
        course.ifPresent(name -> field.accept("course", name));
        deadline.ifPresent(time -> field.accept("deadline", time));
    }
}
