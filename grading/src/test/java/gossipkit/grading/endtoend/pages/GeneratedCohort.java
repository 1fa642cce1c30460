package gossipkit.grading.endtoend.pages;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** A Moodle download of the lab versions, with each kind of result. It has few different sources, so it grades quickly. */
final class GeneratedCohort {

    static final int MAXIMUM = 20;
    static final List<String> STRANGERS = List.of("homework", "=final");

    private static final List<String> GIVEN_NAMES = List.of(
            "Zo\u00eb",
            "Ada",
            "\u00c9mile",
            "Wei",
            "\u0141ukasz",
            "Priya",
            "Omar",
            "Ingrid",
            "Mateo",
            "Yuki",
            "Amara",
            "S\u00f8ren",
            "Fatima",
            "Liam",
            "Nadia",
            "Kwame",
            "Chloe",
            "Ivan",
            "Mei",
            "Maria Alejandra");
    private static final List<String> FAMILY_NAMES = List.of(
            "J\u00f8rgensen",
            "Byron",
            "O'Neill",
            "Okafor",
            "M\u00fcller",
            "Nguyen",
            "van Dijk",
            "Tanaka",
            "Haddad",
            "Kowalski",
            "Fern\u00e1ndez de la Cruz-Villanueva",
            "Singh",
            "Petrov",
            "Mensah",
            "Lindqvist");

    enum Story {
        FULL("solution:versions"),
        PASSES("mutant:a-null-state-is-no-news"),
        FAILS("mutant:last-writer-wins"),
        LIMITED("mutant:answers-with-all-it-knows"),
        STARTER("versions"),
        LATE("solution:versions"),
        FAILS_BY_LATENESS("solution:versions"),
        DEDUCTED("solution:versions"),
        OTHER_MARK_IN_MOODLE("solution:versions"),
        NOT_COMPILED(""),
        UNREADABLE(""),
        NOTHING(""),
        ONLY_AN_ORAL_EXAM("");

        private final String subject;

        Story(String subject) {
            this.subject = subject;
        }
    }

    record Student(int number, String name, Story story) {

        String address() {
            return "s" + number + "@uni.example";
        }

        String submission() {
            return name + "_" + number;
        }
    }

    private final Path folder;
    private final List<Student> students = new ArrayList<>();

    /** The first learners have each story once, and the last has the name of the first. */
    GeneratedCohort(Path folder, int size) throws Ungradable {
        this.folder = folder;
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(170);
        Story[] stories = Story.values();
        for (int index = 0; index < size; index++) {
            int name = index % (size - 1);
            // Most learners have one of the first three stories, as in a real course.
            int story = index < stories.length ? index : random.nextInt(random.nextBoolean() ? 3 : stories.length);
            students.add(new Student(
                    70_001 + index,
                    GIVEN_NAMES.get(name % GIVEN_NAMES.size()) + " " + FAMILY_NAMES.get(name / GIVEN_NAMES.size()),
                    stories[story]));
        }
        writeTables();
        for (Story story : stories) {
            Map<String, String> files = filesOf(story);
            with(story).forEach(one -> handIn(one.submission() + "_assignsubmission_file", files));
        }
        Map<String, String> solution = filesOf(Story.FULL);
        STRANGERS.forEach(name -> handIn(name, solution));
    }

    List<Student> students() {
        return students;
    }

    List<Student> with(Story story) {
        return students.stream().filter(one -> one.story() == story).toList();
    }

    /** Runs a batch into that folder, and returns the screen. */
    String batch(String out, String options) throws Exception {
        return new WorkingFolder(folder)
                .kit(
                        0,
                        ("batch in --lab versions --no-mutants --isolation none --jobs 1 --out " + out + " " + options)
                                .strip());
    }

    private static Map<String, String> filesOf(Story story) throws Ungradable {
        return switch (story) {
            case NOT_COMPILED -> Map.of("VersionedRegister.java", "class VersionedRegister { List<String> values }");
            case UNREADABLE -> Map.of("work.zip", "PK\u0003\u0004 and then the upload broke off");
            case NOTHING, ONLY_AN_ORAL_EXAM -> Map.of();
            default -> new Subjects().find(story.subject).files();
        };
    }

    private void handIn(String entry, Map<String, String> files) {
        files.forEach((name, text) -> write("in/" + entry + "/" + name, text));
    }

    private void writeTables() {
        StringBuilder roster = new StringBuilder("Identifier,Full name,Email address,Grade,Maximum grade\n");
        StringBuilder late = new StringBuilder("name,days\n");
        StringBuilder adjust = new StringBuilder("name,points,mark,days,commit,submission,reason\n");
        for (Student one : students) {
            String grade = one.story() == Story.OTHER_MARK_IN_MOODLE ? "11.00" : "";
            roster.append(CsvLine.of("Participant " + one.number(), one.name(), one.address(), grade, MAXIMUM));
            switch (one.story()) {
                case LATE -> late.append(one.address() + ",1\n");
                case FAILS_BY_LATENESS -> late.append(one.address() + ",4\n");
                case DEDUCTED -> adjust.append(one.address() + ",-7.5,,,,,<b>copied</b> from " + one.name() + "\n");
                case ONLY_AN_ORAL_EXAM -> adjust.append(one.address() + ",,75,,,,oral exam\n");
                default -> {}
            }
        }
        write("worksheet.csv", roster.toString());
        write("late.csv", late.toString());
        write("adjust.csv", adjust.toString());
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
