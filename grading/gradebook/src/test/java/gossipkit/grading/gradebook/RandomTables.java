package gossipkit.grading.gradebook;

import gossipkit.grading.gradebook.RandomClass.Person;
import gossipkit.grading.gradebook.table.Workbooks;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of a {@link RandomClass}, each saved in one of the ways in which people do. All marks are out of 100. */
record RandomTables(RandomClass course, Random random) {

    /** Each ends with Moodle's word for a participant. */
    private static final List<String> WORKSHEETS = List.of(
            "Identifier,Full name,ID number,Email address,Group,Maximum grade,Grade,Participant ",
            "ID,Vollständiger Name,ID-Nummer,E-Mail-Adresse,Gruppe,Bestwertung,Bewertung,Teilnehmer/in",
            "Identifiant,Nom complet,Numéro d'identification,Adresse de courriel,Groupe,Note maximale,Note,Participant ",
            "Identificador,Nombre completo,Número de ID,Dirección de correo,Grupo,Calificación máxima,Calificación,"
                    + "Participante");

    /** The marks go into the last column. */
    byte[] roster(boolean withTeams) {
        Function<Person, String> team = one -> withTeams ? one.team() : "";
        List<String> words = List.of(pick(WORKSHEETS).split(","));
        return switch (course.format()) {
            case MOODLE ->
                saved(
                        List.of(words.subList(0, 7)),
                        one -> List.of(
                                words.get(7) + one.id(),
                                one.name(),
                                one.number(),
                                one.mail(),
                                team.apply(one),
                                "100.000",
                                ""));
            case CANVAS ->
                saved(
                        List.of(
                                List.of("Student,ID,SIS User ID,SIS Login ID,Section,Group,Swimming (1),Swim (2)"
                                        .split(",")),
                                List.of("  Points Possible", "", "", "", "", "", "5.00", "100.00")),
                        one -> List.of(
                                one.family() + ", " + one.given(),
                                "" + one.id(),
                                one.number(),
                                one.mail(),
                                "A",
                                team.apply(one),
                                "4.00",
                                ""));
            case PLAIN ->
                saved(
                        List.of(List.of("Surname", "First name", pick(List.of("ID", "Student ID")), "E-mail", "Team")),
                        one -> List.of(one.family(), one.given(), one.number(), one.mail(), team.apply(one)));
        };
    }

    byte[] groups() {
        return saved(List.of(List.of("login_id", "Group")), one -> List.of(one.mail(), one.team()));
    }

    byte[] late() {
        String decimals = pick(List.of("", ".0", ",000"));
        return saved(
                List.of(List.of(pick(List.of("name", "Student", "Email")), pick(List.of("days", "Days late")))),
                one -> List.of(one.mail(), one.lateDays() == 0 ? pick(List.of("", "0")) : one.lateDays() + decimals));
    }

    private byte[] saved(List<List<String>> head, Function<Person, List<String>> row) {
        List<List<String>> rows = new ArrayList<>(head);
        course.people().stream().map(row).forEach(rows::add);
        if (random.nextBoolean()) {
            rows.add(random.nextInt(rows.size()), List.of("", ""));
        }
        if (random.nextBoolean()) {
            rows.add(0, List.of("Distributed systems; winter, 2026"));
        }
        if (random.nextInt(4) == 0) {
            rows.replaceAll(
                    cells -> Stream.concat(Stream.of(""), cells.stream()).toList());
        }
        return random.nextInt(5) == 0 ? Workbooks.of(rows) : encoded(csv(rows));
    }

    private String csv(List<List<String>> rows) {
        String separator = pick(List.of(",", ";", "\t"));
        boolean alwaysQuoted = random.nextBoolean();
        return rows.stream()
                .map(cells -> cells.stream()
                        .map(cell -> alwaysQuoted || cell.contains(separator) ? "\"" + cell + "\"" : cell)
                        .collect(Collectors.joining(separator)))
                .collect(Collectors.joining(pick(List.of("\n", "\r\n", "\r"))));
    }

    /** A code page loses the letters that it does not have, as it does in Excel. */
    private byte[] encoded(String text) {
        Charset charset = Charset.forName(pick(
                List.of("UTF-8", "UTF-8", "UTF-16", "x-UTF-16LE-BOM", "Windows-1252", "Windows-1250", "Windows-1251")));
        String header = text.substring(0, text.indexOf("@"));
        if (!charset.newEncoder().canEncode(header)) {
            return ("\ufeff" + text).getBytes(StandardCharsets.UTF_8);
        }
        return text.getBytes(charset);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
