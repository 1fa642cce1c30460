package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.gradebook.RandomClass.Person;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A model of an assignment in Moodle 5.3: how it exports its worksheet, and how it reads what is uploaded. */
final class FakeMoodle {

    private static final List<String> HEADER = List.of(
            "Identifier",
            "Full name",
            "ID number",
            "Email address",
            "Group",
            "Grade",
            "Maximum grade",
            "Online text",
            "Last modified (grade)",
            "Feedback comments");
    private static final Pattern NUMERIC_REFERENCE = Pattern.compile("&#(\\d+);");

    private final List<Person> people;
    private final Map<Integer, String> grades = new HashMap<>();
    private final Map<Integer, String> comments = new HashMap<>();
    private final Map<Integer, String> reports = new HashMap<>();

    FakeMoodle(List<Person> people) {
        this.people = people;
    }

    String grade(Person person) {
        return grades.getOrDefault(person.id(), "");
    }

    /** As HTML. */
    String comment(Person person) {
        return comments.getOrDefault(person.id(), "");
    }

    /** @param number of a participant or a group */
    String report(int number) {
        return reports.getOrDefault(number, "");
    }

    /** As in the editor, which puts bare text into a paragraph. */
    void addParagraph(Person person, String html) {
        String before = comment(person);
        comments.put(
                person.id(), (before.startsWith("<p>") ? before : "<p>" + before + "</p>") + "<p>" + html + "</p>");
    }

    /** What the learner reads. */
    List<String> paragraphs(Person person) {
        return List.of(plain(comment(person)).split(" {3,}"));
    }

    boolean hasTeams() {
        return people.stream().anyMatch(one -> !one.team().isEmpty());
    }

    /** Only a team assignment has the column Group. */
    private List<String> header() {
        return HEADER.stream()
                .map(name -> name.equals("Group") && !hasTeams() ? "Department" : name)
                .toList();
    }

    String worksheet() {
        StringBuilder text = new StringBuilder("\ufeff" + CsvLine.of(header()));
        for (Person one : people) {
            text.append(CsvLine.of(
                    "Participant " + one.id(),
                    one.name(),
                    one.number(),
                    one.mail(),
                    one.team(),
                    grade(one),
                    "100.00",
                    "see \"C:\\lab\\\", or D:\\",
                    grades.containsKey(one.id()) ? "Dienstag, 3. März 2026, 09:15" : "-",
                    plain(comment(one))));
        }
        return text.toString();
    }

    private static String plain(String html) {
        String text = html.replace("</p>", "   ").replaceAll("<[^>]*>?", "").replace("&lt;", "<");
        return NUMERIC_REFERENCE
                .matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1)))))
                .replace("&amp;", "&");
    }

    /** @param ticked whether rows that were graded before may be changed; Moodle cannot read their dates */
    void uploadWorksheet(Path file, boolean ticked) throws IOException {
        List<List<String>> rows = read(Files.readString(file));
        assertThat(rows.get(0)).isEqualTo(header());
        assertThat(rows).as("one other width refuses the file").allMatch(row -> row.size() == HEADER.size());
        for (List<String> row : rows.subList(1, rows.size())) {
            int id = Integer.parseInt(row.get(0).substring("Participant ".length()));
            if (ticked || !grades.containsKey(id)) {
                BigDecimal grade = new BigDecimal(row.get(HEADER.indexOf("Grade")));
                // Moodle 5.3 skips a grade of 0, but takes its comment.
                if (grade.signum() != 0) {
                    grades.put(id, grade.setScale(2, RoundingMode.HALF_UP).toPlainString());
                }
                comments.put(id, row.get(HEADER.indexOf("Feedback comments")));
            }
        }
    }

    /** As PHP reads CSV: between quotes, a backslash takes the meaning from the next character. */
    static List<List<String>> read(String csv) {
        List<List<String>> rows = new ArrayList<>();
        List<String> row = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        int at = 0;
        while (at < csv.length()) {
            char next = csv.charAt(at++);
            if (quoted && next == '\\') {
                cell.append(next).append(csv.charAt(at++));
            } else if (quoted && next == '"' && csv.startsWith("\"", at)) {
                cell.append(csv.charAt(at++));
            } else if (next == '"' && (quoted || cell.isEmpty())) {
                quoted = !quoted;
            } else if (!quoted && (next == ',' || next == '\n')) {
                row.add(cell.toString().stripTrailing());
                cell.setLength(0);
                if (next == '\n') {
                    rows.add(row);
                    row = new ArrayList<>();
                }
            } else {
                cell.append(next);
            }
        }
        return rows;
    }

    /** The second part of a folder's name is the number of a participant, or of a group in a team assignment. */
    void uploadFeedback(Path file) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String[] parts = entry.getName().split("_", 3);
                assertThat(parts[2]).isEqualTo("assignsubmission_file/report.html");
                reports.put(Integer.valueOf(parts[1]), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
    }
}
