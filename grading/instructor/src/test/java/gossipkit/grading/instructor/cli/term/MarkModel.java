package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.Course.Late;
import gossipkit.grading.instructor.cli.term.Term.Rebase;
import gossipkit.grading.instructor.cli.term.Term.Rival;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The rules of RULES.md. It knows no platform, and uses no code of the kit.
 *
 * @param flags the options of the batch that have no value
 */
record MarkModel(Course course, Evidence evidence, List<String> flags) {

    /** What a late day costs in a course without a late policy. */
    private static final Late DEFAULT_COST = new Late(0, 10, false, Optional.empty());

    /** What a site tells about lateness. */
    enum Evidence {
        COMMITS,
        TIMES,
        LATE_FLAGS,
        NONE
    }

    /** Code that can count for a learner, and the days that it costs. */
    record Version(int score, int lateDays) {
        boolean keepsGuarantees() {
            return score % 10 != 5;
        }
    }

    record Mark(int tenths, boolean passed) {
        static final Comparator<Mark> ORDER = Comparator.comparing(Mark::tenths).thenComparing(Mark::passed);

        String points() {
            return tenths / 10 + "." + tenths % 10;
        }
    }

    /** @param version what counts, unless nothing does or the rules leave a tie */
    record Expected(Optional<Mark> mark, Optional<Version> version, boolean setByHand) {
        /** The mark and the pass, as final.csv has them. */
        String result() {
            return mark.map(one -> one.points() + " " + one.passed).orElse("");
        }
    }

    Expected of(Student student) {
        List<Version> doubted = doubted(student);
        List<Version> accepted = new ArrayList<>(accepted(student));
        beyondDays(student).ifPresent(version -> accepted.removeIf(version::equals));
        List<Version> best = accepted.stream()
                .filter(one -> accepted.stream().noneMatch(other -> beats(student, other, one)))
                .filter(one -> doubted.stream().noneMatch(other -> gains(student, other, one)))
                .distinct()
                .toList();
        Optional<Mark> mark = student.mark
                .map(set -> new Mark(10 * set, set >= course.passMark()))
                .or(() -> best.stream().findAny().map(version -> mark(student, version)));
        return new Expected(mark, best.stream().findAny().filter(any -> best.size() == 1), student.mark.isPresent());
    }

    /** The accepted versions that would beat all those with fewer late days, if their code were perfect. */
    List<Version> contenders(Student student) {
        List<Version> accepted = accepted(student);
        return accepted.stream()
                .filter(one -> accepted.stream()
                        .filter(other -> other.lateDays < one.lateDays)
                        .allMatch(other -> beats(student, new Version(100, one.lateDays), other)))
                .toList();
    }

    private boolean beats(Student student, Version one, Version other) {
        boolean winsTie = one.lateDays < other.lateDays && one.score != Upload.STARTER;
        return gains(student, one, other) || winsTie && !gains(student, other, one);
    }

    private boolean gains(Student student, Version one, Version other) {
        return Mark.ORDER.compare(mark(student, one), mark(student, other)) > 0;
    }

    /** The commits that leave no mark if they would gain. */
    private List<Version> doubted(Student student) {
        Team team = student.team;
        NavigableMap<Integer, Version> lastOfDay = new TreeMap<>();
        for (Rebase rebase : team.rebases()) {
            int day = dayOf(team, rebase.written());
            if (day <= daysAllowed() && day < lateDays(team, rebase.commit()) && student.days.isEmpty()) {
                lastOfDay.put(day, new Version(rebase.commit().score(), day));
            }
        }
        return Stream.concat(lastOfDay.values().stream(), beyondDays(student).stream())
                .toList();
    }

    private Optional<Version> beyondDays(Student student) {
        return student.days
                .filter(any -> hasCodeBeyondDays(student))
                .map(days -> new Version(student.team.last().score(), days));
    }

    /** Whether only the learner's days accept the newest code, although other late work is accepted. */
    private boolean hasCodeBeyondDays(Student student) {
        Team team = student.team;
        int given = student.days.orElse(0);
        IntPredicate earnsPoints = day -> day <= given || day <= daysAllowed() && day * late().perDay() < 100;
        Map<Integer, Integer> firstDayOfScore = new TreeMap<>();
        lastOfEachDay(team).forEach((day, commit) -> firstDayOfScore.putIfAbsent(commit.score(), day));
        return evidence == Evidence.COMMITS
                && given > 0
                && given <= maxDays()
                && !earnsPoints.test(firstDayOfScore.get(team.last().score()))
                && firstDayOfScore.values().stream().anyMatch(day -> day > 0 && earnsPoints.test(day));
    }

    private NavigableMap<Integer, Upload> lastOfEachDay(Team team) {
        NavigableMap<Integer, Upload> lastOfDay = new TreeMap<>();
        team.uploads().forEach(commit -> lastOfDay.put(dayOf(team, commit.time()), commit));
        return lastOfDay;
    }

    int daysAllowed() {
        return acceptsLateCommits() ? maxDays() : 0;
    }

    /** Work that passes is not limited, even if it owes the pass to another part or to the teacher's points. */
    Mark mark(Student student, Version version) {
        int passMark = course.passMark();
        Mark unlimited = mark(student, version, 100);
        boolean passes = unlimited.passed || version.keepsGuarantees() && version.score >= passMark;
        int limit = course.maxIfNotPassed().orElse(passMark == 0 ? 100 : passMark - 1);
        return passes ? unlimited : mark(student, version, limit);
    }

    /** In this order: the checks' score, the limit, the parts, lateness, adjustments. */
    private Mark mark(Student student, Version version, int limit) {
        int code = Math.min(version.score, limit);
        int earned = code * (100 - course.essayWorth()) / 10 + 10 * student.essay;
        int cost = version.lateDays * late().perDay();
        int penalty = late().percent() ? (earned * Math.min(100, cost) + 50) / 100 : 10 * cost;
        int corrections = 10 * student.corrections.stream().reduce(0, Integer::sum);
        int tenths = Math.max(0, Math.min(1_000, earned - penalty + corrections));
        return new Mark(tenths, version.keepsGuarantees() && tenths >= 10 * course.passMark());
    }

    private List<Version> accepted(Student student) {
        List<Version> versions = (evidence == Evidence.COMMITS ? commits(student) : lastUpload(student))
                .stream().filter(version -> version.lateDays <= maxDays()).toList();
        boolean onlyWorkIsLater = student.team.last().score() != Upload.STARTER
                && versions.stream().allMatch(version -> version.score == Upload.STARTER);
        return onlyWorkIsLater ? List.of() : versions;
    }

    /**
     * The last commit in time and the last of each allowed day, on each branch that was not merged by then. With
     * {@code days}, also the newest code.
     */
    private List<Version> commits(Student student) {
        Team team = student.team;
        int lastDay = Math.max(daysAllowed(), student.days.orElse(0));
        List<Upload> commits =
                new ArrayList<>(lastOfEachDay(team).headMap(lastDay, true).values());
        for (Rival rival : team.rivals()) {
            int day = dayOf(team, rival.commit().time());
            if (day <= lastDay && day < dayOf(team, rival.merged())) {
                commits.add(rival.commit());
            }
        }
        List<Version> versions = new ArrayList<>();
        for (Upload commit : commits) {
            int days = lateDays(team, commit);
            versions.add(new Version(commit.score(), Math.min(days, student.days.orElse(days))));
        }
        student.days.ifPresent(days -> {
            versions.removeIf(version -> version.score == team.last().score());
            versions.add(new Version(team.last().score(), days));
        });
        return versions;
    }

    /** The last upload, unless it is known to be late but not by how much. */
    private List<Version> lastUpload(Student student) {
        Team team = student.team;
        int score = team.last().score();
        if (student.days.isPresent()) {
            return List.of(new Version(score, student.days.get()));
        }
        if (course.late().isEmpty() && !flags.contains("--late-from-roster")) {
            return List.of(new Version(score, 0));
        }
        if (evidence == Evidence.TIMES || student.inLateTable) {
            return List.of(new Version(score, lateDays(team, team.last())));
        }
        return isFlagged(team) ? List.of() : List.of(new Version(score, 0));
    }

    /** The last accepted day is the last that the policy allows and that does not cost everything. */
    boolean isAfterLastAcceptedDay(Team team, LocalDateTime time) {
        int day = dayOf(team, time);
        return day > daysAllowed() || day * late().perDay() >= 100;
    }

    boolean acceptsLateCommits() {
        return course.late().isPresent() && !flags.contains("--at-deadline");
    }

    /** A platform knows the extensions, but not the grace. */
    boolean isFlagged(Team team) {
        return evidence == Evidence.LATE_FLAGS
                && team.last().time().withSecond(0).isAfter(due(team));
    }

    /** Unchanged code keeps its time. */
    int lateDays(Team team, Upload upload) {
        return dayOf(team, team.firstWithCodeOf(upload).time());
    }

    LocalDateTime due(Team team) {
        return team.members().stream()
                .flatMap(member -> member.extension.stream())
                .max(Comparator.naturalOrder())
                .orElse(course.deadline());
    }

    /** The days begun since the due time, or 0 within the grace. */
    int dayOf(Team team, LocalDateTime time) {
        LocalDateTime minute = time.withSecond(0);
        int days = 0;
        while (minute.isAfter(due(team).plusDays(days))) {
            days++;
        }
        return minute.isAfter(due(team).plusMinutes(late().graceMinutes())) ? days : 0;
    }

    private int maxDays() {
        return late().maxDays().orElse(Integer.MAX_VALUE);
    }

    private Late late() {
        return course.late().orElse(DEFAULT_COST);
    }
}
