package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.StoredScores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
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
        /** The score that stands for the untouched starter. */
        static final int STARTER = 0;

        String source() {
            return (score == STARTER ? starter() : StoredScores.source(score)) + comment;
        }

        private static String starter() {
            try {
                return Files.readString(Path.of("../..", Site.PATH));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    /** The last commit of a git branch whose code a merge has discarded. */
    record Rival(Upload commit, LocalDateTime merged) {}

    /** A change of the code that git dates later than it was written. */
    record Rebase(Upload commit, LocalDateTime written) {}

    /** A learner who works alone is a team of one, without a name. */
    record Team(
            String name,
            int number,
            List<Student> members,
            List<Upload> uploads,
            List<Rival> rivals,
            List<Rebase> rebases) {
        Upload last() {
            return uploads.get(uploads.size() - 1);
        }

        Upload firstWithCodeOf(Upload upload) {
            return uploads.stream()
                    .filter(earlier -> earlier.score == upload.score)
                    .findFirst()
                    .orElse(upload);
        }

        /** Whether the last upload has the code of an earlier one. */
        boolean repeatsCode() {
            return !uploads.isEmpty() && !firstWithCodeOf(last()).equals(last());
        }
    }

    static final class Student {
        final String name;
        final int id;
        final Team team;
        final List<Integer> corrections = new ArrayList<>();
        Optional<LocalDateTime> extension = Optional.empty();
        Optional<Integer> mark = Optional.empty();
        Optional<Integer> days = Optional.empty();
        int essay;

        /** Whether the teacher has looked up the late days, which a site without times needs. */
        boolean inLateTable;

        Student(String name, int id, Team team) {
            this.name = name;
            this.id = id;
            this.team = team;
        }

        String login() {
            return name.toLowerCase(Locale.ROOT).replaceFirst("\\B.* ", "");
        }
    }

    final Course course;
    final List<Team> teams = new ArrayList<>();

    /** With those who have left. */
    final List<Student> everybody = new ArrayList<>();

    /** When the teacher has committed a solution to the handout. */
    Optional<LocalDateTime> publication = Optional.empty();

    private final RandomGenerator random;
    private final int publicationDay;

    /** Has only the untouched starter until after the deadline. */
    private final Team latecomer;

    private final int latecomersFirstDay;

    Term(long seed) {
        course = Course.generate(seed);
        random = new SplittableRandom(seed).split();
        publicationDay = random.nextInt(DEADLINE_DAY, DAYS);
        latecomersFirstDay = random.nextInt(DEADLINE_DAY + 1, DAYS);
        addTeam("Owls", "Ada Byron", "Bob Kahn", "Vint Cerf");
        addTeam("Foxes", "Grace Hopper", "Jim Gray");
        addTeam("", "Nancy Lynch");
        addTeam("", "Radia Perlman");
        latecomer = addTeam("", "Leslie Lamport");
    }

    private Team addTeam(String name, String... members) {
        Team team = new Team(
                name, 700 + teams.size(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        teams.add(team);
        for (String member : members) {
            Student student = new Student(member, 50_100 + everybody.size(), team);
            student.essay = random.nextInt(course.essayWorth() + 1);
            everybody.add(student);
            team.members.add(student);
        }
        return team;
    }

    List<Student> enrolled() {
        return teams.stream().flatMap(team -> team.members.stream()).toList();
    }

    /** Each team hands in on the first day, and at most once on each other. */
    void play(int day) {
        LocalDateTime today = course.deadline().plusDays(day - DEADLINE_DAY);
        teams.forEach(team -> handIn(team, day, today.plusSeconds(any(SECONDS))));
        if (day == publicationDay) {
            // After the day's last merge, and before the next day's first commit.
            publication = Optional.of(today.plusHours(16));
        }
        everybody.forEach(student -> student.inLateTable = student.id % 3 != day % 3);
        if (day == DEADLINE_DAY) {
            teams.stream().filter(team -> team.members.size() > 1).forEach(team -> extend(any(team.members)));
        }
        decideOn(any(enrolled()));
        decideOn(any(enrolled()));
    }

    private void handIn(Team team, int day, LocalDateTime time) {
        int firstDay = team == latecomer ? latecomersFirstDay : 0;
        if (day < firstDay) {
            if (day == 0) {
                team.uploads.add(new Upload(time, Upload.STARTER, ""));
            }
        } else if (day == firstDay || random.nextBoolean()) {
            team.uploads.add(new Upload(time, 5 * random.nextInt(8, 21), ""));
        } else if (random.nextBoolean()) {
            List<Upload> works = team.uploads.stream()
                    .filter(upload -> upload.score != Upload.STARTER)
                    .toList();
            Upload again = random.nextBoolean() ? team.last() : any(works);
            team.uploads.add(new Upload(time, again.score, any(List.of("", "\n// well done\n"))));
        }
    }

    private void decideOn(Student student) {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> extend(student);
            case 3, 4 -> student.corrections.add(random.nextInt(-30, 31));
            case 5 -> student.mark = Optional.of(random.nextInt(101));
            case 6 -> student.days = Optional.of(0);
            case 7, 8 -> {
                // A learner cannot have both late days and an extension.
                student.team.members.forEach(member -> member.extension = Optional.empty());
                student.days = Optional.of(random.nextInt(1, 4));
            }
            case 9 -> {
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
        student.team.members.forEach(member -> member.days = member.days.filter(days -> days == 0));
        student.extension = Optional.of(course.deadline().plusHours(any(List.of(1, 24, 29, 72))));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static String format(LocalDateTime time, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
    }
}
