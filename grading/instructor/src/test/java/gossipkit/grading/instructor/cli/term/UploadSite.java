package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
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
    CANVAS(
            "FAMILYGIVEN_[LATE_]ID_9ID_",
            "",
            "Student,ID,Section,Versions (3)\nPoints Possible,,,20",
            "GIVEN FAMILY,ID,A,"),
    ILIAS("Abgaben/FAMILY_GIVEN_LOGIN_ID/[Late Submission - ]", "", "Name,Username", "GIVEN FAMILY,LOGIN"),
    ITSLEARNING("FAMILY, GIVEN (LOGIN@uni.example)/", "", "Name,Email", "GIVEN FAMILY,LOGIN@uni.example");

    /** Only late work has the part in brackets. */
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
    public void download(Term term, Path folder) throws IOException {
        for (Student student : term.enrolled()) {
            Upload upload = student.team.last();
            String name = fill(entry, student).replace("TIME", Term.format(upload.time(), timePattern)) + FILE;
            Path flagged = folder.resolve(name.replaceAll("[\\[\\]]", ""));
            Path plain = folder.resolve(name.replaceAll("\\[.*]", ""));
            boolean late = model(term).isFlagged(student.team);
            Files.deleteIfExists(late ? plain : flagged);
            OutputFolder.writeFile(late ? flagged : plain, upload.source());
        }
    }

    @Override
    public Map<String, String> tables(Term term) {
        String roster = Site.table(header, term.enrolled(), student -> fill(row, student));
        List<Student> entered =
                term.everybody.stream().filter(student -> student.inLateTable).toList();
        if (evidence() == Evidence.TIMES || term.course.late().isEmpty() || entered.isEmpty()) {
            return Map.of("roster", roster);
        }
        String late = Site.table(
                "name,days",
                entered,
                student -> student.name + "," + model(term).lateDays(student.team, student.team.last()));
        return Map.of("roster", roster, "late", late);
    }

    @Override
    public Optional<LocalDateTime> until(Term term, Student student) {
        return Optional.of(model(term).due(student.team))
                .filter(due -> evidence() == Evidence.TIMES && due.isAfter(term.course.deadline()));
    }

    @Override
    public Evidence evidence() {
        return switch (this) {
            case BLACKBOARD, BRIGHTSPACE, BRIGHTSPACE_WITH_LOGINS -> Evidence.TIMES;
            case CANVAS, ILIAS -> Evidence.LATE_FLAGS;
            case ITSLEARNING -> Evidence.NONE;
        };
    }

    @Override
    public String export() {
        return this == CANVAS ? "canvas/marks.csv" : Site.super.export();
    }

    private static String fill(String template, Student student) {
        String[] names = student.name.split(" ");
        return template.replace("GIVEN", names[0])
                .replace("FAMILY", names[1])
                .replace("LOGIN", student.login())
                .replace("ID", Integer.toString(student.id));
    }
}
