package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.Optional;

/** The platforms on which each member of a team uploads a copy. Without times, the instructor enters the late days. */
enum UploadSite implements Site {
    BLACKBOARD(
            "Lab 4_LOGIN_attempt_TIME_",
            "yyyy-MM-dd-HH-mm-ss",
            "Last Name,First Name,Username,Versions [Total Pts: 20 Score] |8",
            "FAMILY,GIVEN,LOGIN,"),
    BRIGHTSPACE(
            "ID-88 - GIVEN FAMILY - TIME/",
            "MMM d, yyyy hmm a",
            "Username,Last Name,First Name,Versions Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator",
            "#LOGIN,FAMILY,GIVEN,,#"),
    BRIGHTSPACE_WITH_LOGINS(
            "ID-88 - LOGIN GIVEN FAMILY - TIME - ", "d MMMM yyyy hmm a", "Name,Username", "GIVEN FAMILY,LOGIN"),
    CANVAS("FAMILYGIVEN_ID_9ID_", "", "Student,ID,Section,Versions (3)\nPoints Possible,,,20", "GIVEN FAMILY,ID,A,"),
    ILIAS("Abgaben/FAMILY_GIVEN_LOGIN_ID/", "", "Name,Username", "GIVEN FAMILY,LOGIN"),
    ITSLEARNING("FAMILY, GIVEN (LOGIN@uni.example)/", "", "Name,Email", "GIVEN FAMILY,LOGIN@uni.example");

    private final String entry;
    private final String timePattern;
    private final String header;
    private final String row;

    UploadSite(String entry, String timePattern, String header, String row) {
        this.entry = entry;
        this.timePattern = timePattern;
        this.header = header;
        this.row = row;
    }

    @Override
    public void download(Term term, Path folder) {
        for (Student student : term.enrolled()) {
            Upload upload = student.team.last();
            String name = fill(entry, student).replace("TIME", Term.format(upload.time(), timePattern));
            OutputFolder.writeFile(folder.resolve(name + FILE), upload.source());
        }
    }

    @Override
    public Map<String, String> tables(Term term) {
        String roster = Site.table(header, term.enrolled(), student -> fill(row, student));
        MarkModel model = new MarkModel(term, false);
        String late =
                Site.table("name,days", term.everybody, student -> student.name + "," + model.lateDays(student.team));
        return timePattern.isEmpty() ? Map.of("roster", roster, "late", late) : Map.of("roster", roster);
    }

    @Override
    public Optional<LocalDateTime> until(Term term, Student student) {
        return Optional.of(new MarkModel(term, false).due(student.team))
                .filter(due -> !timePattern.isEmpty() && due.isAfter(term.deadline));
    }

    private static String fill(String template, Student student) {
        String[] names = student.name.split(" ");
        return template.replace("GIVEN", names[0])
                .replace("FAMILY", names[1])
                .replace("LOGIN", student.login())
                .replace("ID", Integer.toString(student.id));
    }
}
