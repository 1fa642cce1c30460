package gossipkit.grading.gradebook;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A class that knows who wrote what. Names and numbers come from small pools, so that they collide often. */
final class RandomClass {

    private static final List<String> GIVEN = usable("Wei", "Li", "Ana", "Ana Maria", "Zoë", "Paweł", "Юля", "Jo");
    private static final List<String> FAMILY = usable("Li", "Wei", "Silva", "O'Neil", "de_Wit", "Müller", "Орлова");
    private static final List<String> TEAMS =
            List.of("Team Red", "team_1", "Team 1-1", "Team 11", "105", "C++", "C#", "Silva");
    private static final int FIRST_NUMBER = 100;
    private static final int NUMBERS = 25;

    /** How the files are named. */
    enum Naming {
        MOODLE_FOLDERS,
        MOODLE_FILES,
        MOODLE_BLIND,
        CANVAS,
        CANVAS_ANONYMOUS,
        BY_LEARNERS
    }

    /**
     * @param id the platform's
     * @param number the student number
     * @param team empty for one who works alone
     */
    record Person(String given, String family, int id, String number, String mail, String team, int lateDays) {

        String name() {
            return given + " " + family;
        }
    }

    /** @param score no other work has the same one, also after late days */
    record Work(List<Person> authors, int score, List<String> files) {}

    private final Random random;
    private final Naming naming;
    private final Format format;
    private final List<Person> people = new ArrayList<>();
    private final List<Work> works = new ArrayList<>();
    private final List<String> taken = new ArrayList<>();
    private int uploads = 9_990;

    RandomClass(Random random) {
        this.random = random;
        this.naming = pick(List.of(Naming.values()));
        this.format = pick(
                switch (naming) {
                    case MOODLE_FOLDERS, MOODLE_FILES, MOODLE_BLIND ->
                        List.of(Format.MOODLE, Format.MOODLE, Format.PLAIN);
                    case CANVAS, CANVAS_ANONYMOUS -> List.of(Format.CANVAS, Format.PLAIN);
                    case BY_LEARNERS -> List.of(Format.values());
                });
        enrol();
        handIn();
    }

    /** In the C locale, Java cannot name a file beyond ASCII. */
    private static List<String> usable(String... names) {
        Charset ofFiles = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        return Stream.of(names).filter(ofFiles.newEncoder()::canEncode).toList();
    }

    private void enrol() {
        List<Integer> ids = numbers();
        List<Integer> studentNumbers = numbers();
        boolean colliding = random.nextBoolean();
        boolean inTeams = random.nextInt(3) == 0;
        int size = 3 + random.nextInt(7);
        for (int i = 0; i < size; i++) {
            people.add(new Person(
                    pick(GIVEN),
                    pick(FAMILY),
                    ids.get(i),
                    (colliding ? "" : "07") + studentNumbers.get(i),
                    "u" + (char) ('a' + i) + "@uni.example",
                    inTeams && random.nextInt(5) > 0 ? pick(TEAMS) : "",
                    random.nextInt(3) == 0 ? 1 + random.nextInt(2) : 0));
        }
    }

    private void handIn() {
        List<Integer> teamIds = numbers();
        for (int i = 0; i < TEAMS.size(); i++) {
            String team = TEAMS.get(i);
            List<Person> members =
                    people.stream().filter(one -> one.team().equals(team)).toList();
            if (!members.isEmpty() && random.nextInt(5) > 0) {
                add(members, filesOfTeam(team, teamIds.get(i), pick(members)));
            }
        }
        for (Person person : people) {
            if (person.team().isEmpty() && (works.isEmpty() || random.nextInt(5) > 0)) {
                add(List.of(person), filesOf(person));
            }
        }
        if (works.isEmpty() || random.nextInt(3) == 0) {
            // Only the platform's own roster can tell that a namesake has left the class.
            boolean namesake = format != Format.PLAIN && naming != Naming.BY_LEARNERS;
            Person twin = pick(people);
            Person left =
                    new Person(namesake ? twin.given() : "Otto", twin.family(), 999, "0888", "left@uni.example", "", 0);
            add(List.of(left), filesOf(left));
        }
    }

    /** One folder cannot hold two files of the same name. */
    private void add(List<Person> authors, List<String> files) {
        List<String> names =
                files.stream().map(file -> file.toLowerCase(Locale.ROOT)).toList();
        if (Collections.disjoint(names, taken)) {
            taken.addAll(names);
            works.add(new Work(authors, 100 - 3 * works.size(), files));
        }
    }

    private List<String> filesOfTeam(String team, int teamId, Person sender) {
        return switch (naming) {
            case MOODLE_FOLDERS, MOODLE_FILES, MOODLE_BLIND -> moodle(team, teamId);
            case CANVAS, CANVAS_ANONYMOUS -> canvas(team, sender);
            // A file that is called after a bare number is that student's, for all that anybody can tell.
            case BY_LEARNERS -> List.of((team.matches("\\d+") ? "Group " : "") + team + ".zip");
        };
    }

    private List<String> filesOf(Person person) {
        return switch (naming) {
            case MOODLE_FOLDERS, MOODLE_FILES -> moodle(person.name(), person.id());
            case MOODLE_BLIND -> moodle("Participant", person.id());
            case CANVAS, CANVAS_ANONYMOUS -> canvas(person.family() + ", " + person.given(), person);
            case BY_LEARNERS ->
                random.nextInt(6) == 0
                        ? List.of(typed(person) + ".zip", person.mail())
                        : List.of(typed(person) + ".zip");
        };
    }

    private String typed(Person person) {
        return pick(List.of(
                person.mail(),
                person.name(),
                person.family() + "_" + person.given(),
                person.number(),
                person.number() + " (1)",
                person.name() + "_" + person.number(),
                "lab_4_" + person.number() + "_" + person.family()));
    }

    private List<String> moodle(String name, int id) {
        String prefix = name.replace('_', ' ') + "_" + id + "_assignsubmission_file";
        return naming == Naming.MOODLE_FILES
                ? uploads().stream().map(file -> prefix + "_" + file).toList()
                : List.of(prefix);
    }

    private List<String> canvas(String name, Person sender) {
        String late = sender.lateDays() > 0 ? "LATE_" : "";
        String prefix = naming == Naming.CANVAS_ANONYMOUS
                ? late + "anon_xY" + sender.id()
                : name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d_]", "") + "_" + late + sender.id();
        return uploads().stream()
                .map(file -> prefix + "_" + uploads++ + "_" + file)
                .toList();
    }

    /** What a learner calls the files, up to names that point at a classmate. */
    private List<String> uploads() {
        Person other = pick(people);
        return pick(List.of(
                List.of("GossipProtocol.java"),
                List.of("GossipProtocol.java", "Probe.java", "GossipProtocol-1.java"),
                List.of("lab.zip", "lab-1.zip", "notes.pdf"),
                List.of("2026_lab.zip"),
                List.of(other.name() + "_" + other.id() + "_assignsubmission_file_A.java"),
                List.of(other.number() + "_" + other.family() + ".zip")));
    }

    private List<Integer> numbers() {
        List<Integer> numbers = IntStream.range(FIRST_NUMBER, FIRST_NUMBER + NUMBERS)
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(numbers, random);
        return numbers;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Naming naming() {
        return naming;
    }

    Format format() {
        return format;
    }

    List<Person> people() {
        return people;
    }

    List<Work> works() {
        return works;
    }

    @Override
    public String toString() {
        return naming + " with a " + format + " roster\n" + people + "\n"
                + works.stream()
                        .map(work -> work.files() + " by "
                                + work.authors().stream().map(Person::mail).toList())
                        .collect(Collectors.joining("\n"));
    }

    /** Whose columns the roster has. */
    enum Format {
        MOODLE,
        CANVAS,
        PLAIN
    }
}
