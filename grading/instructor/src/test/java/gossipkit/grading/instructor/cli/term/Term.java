package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.StoredScores;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A random term, day by day, as it happens on any platform. */
final class Term {

    static final int DAYS = 7;
    private static final int DEADLINE_DAY = 2;

    /** From the deadline's time of day: around the end of its minute, and around the end of the grace. */
    private static final List<Integer> SECONDS = List.of(-18_000, -1, 0, 59, 60, 959, 960, 3_600, 18_000);

    /** @param score also identifies the code */
    record Upload(LocalDateTime time, int score, String comment) {
        String source() {
            return StoredScores.source(score) + comment;
        }
    }

    /** A learner who works alone is a team of one, without a name. */
    record Team(String name, int number, List<Student> members, List<Upload> uploads) {
        Upload last() {
            return uploads.get(uploads.size() - 1);
        }

        /** Whether the last upload has the code of an earlier one. */
        boolean repeatsCode() {
            return uploads.stream()
                            .filter(upload -> upload.score == last().score)
                            .count()
                    > 1;
        }
    }

    static final class Student {
        final String name;
        final int id;
        final Team team;
        final List<Integer> corrections = new ArrayList<>();
        Optional<LocalDateTime> extension = Optional.empty();
        Optional<Integer> mark = Optional.empty();
        boolean excused;

        Student(String name, int id, Team team) {
            this.name = name;
            this.id = id;
            this.team = team;
        }

        String login() {
            return name.toLowerCase(Locale.ROOT).replaceFirst("\\B.* ", "");
        }
    }

    final LocalDateTime deadline;
    final ZoneId zone;
    final int graceMinutes;
    final int perDay;
    final boolean percent;
    final int maxDays;
    final int cap;
    final List<Team> teams = new ArrayList<>();

    /** With those who have left. */
    final List<Student> everybody = new ArrayList<>();

    private final RandomGenerator random;

    Term(long seed) {
        random = new SplittableRandom(seed);
        // Summer time begins on 14 March in New York, and on 28 March in Paris.
        deadline = LocalDateTime.parse(
                any(List.of("2027-03-13T23:59", "2027-03-27T12:00", "2027-12-31T23:59", "2027-07-31T17:30")));
        zone = ZoneId.of(any(List.of("Europe/Paris", "America/New_York", "+05:30")));
        graceMinutes = any(List.of(0, 15));
        perDay = any(List.of(7, 10, 40));
        percent = random.nextBoolean();
        maxDays = any(List.of(0, 2, 9));
        cap = any(List.of(50, 100));
        addTeam("Owls", "Ada Byron", "Bob Kahn", "Vint Cerf");
        addTeam("Foxes", "Grace Hopper", "Jim Gray");
        addTeam("", "Nancy Lynch");
        addTeam("", "Radia Perlman");
    }

    private void addTeam(String name, String... members) {
        Team team = new Team(name, 700 + teams.size(), new ArrayList<>(), new ArrayList<>());
        teams.add(team);
        for (String member : members) {
            Student student = new Student(member, 50_100 + everybody.size(), team);
            everybody.add(student);
            team.members.add(student);
        }
    }

    List<Student> enrolled() {
        return teams.stream().flatMap(team -> team.members.stream()).toList();
    }

    /** The lab's settings in course.yaml. */
    String settings() {
        String time = format(deadline, any(List.of("yyyy-MM-dd HH:mm", "yyyy-MM-dd h:mm a")));
        return "deadline: '%s %s', maxIfNotPassed: %d, late: {grace: %dm, perDay: %d%s, maxDays: %d}"
                .formatted(time, zone, cap, graceMinutes, perDay, percent ? "%" : "", maxDays);
    }

    /** Each team hands in on the first day, and at most once on each other. */
    void play(int day) {
        for (Team team : teams) {
            LocalDateTime time = deadline.plusDays(day - DEADLINE_DAY).plusSeconds(any(SECONDS));
            if (day == 0 || random.nextInt(3) == 0) {
                team.uploads.add(new Upload(time, 5 * random.nextInt(8, 21), ""));
            } else if (random.nextBoolean()) {
                Upload again = random.nextBoolean() ? team.last() : any(team.uploads);
                team.uploads.add(new Upload(time, again.score, any(List.of("", "\n// well done\n"))));
            }
        }
        if (day == DEADLINE_DAY) {
            teams.stream().filter(team -> team.members.size() > 1).forEach(team -> extend(any(team.members)));
        }
        decideOn(any(enrolled()));
        decideOn(any(enrolled()));
    }

    private void decideOn(Student student) {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> extend(student);
            case 3, 4 -> student.corrections.add(random.nextInt(-30, 31));
            case 5 -> student.mark = Optional.of(random.nextInt(101));
            case 6 -> student.excused = true;
            case 7 -> {
                if (student.team.members.size() > 1) {
                    student.team.members.remove(student);
                }
            }
            default -> {
                student.mark = Optional.empty();
                student.extension = Optional.empty();
            }
        }
    }

    private void extend(Student student) {
        student.extension = Optional.of(deadline.plusHours(any(List.of(1, 24, 29, 72))));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static String format(LocalDateTime time, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
    }
}
