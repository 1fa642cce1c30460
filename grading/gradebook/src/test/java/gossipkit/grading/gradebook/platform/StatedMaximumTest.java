package gossipkit.grading.gradebook.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.TestCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each submission earns 87.5 of 100. */
class StatedMaximumTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SWIM [20]",
                "Swim (20)",
                "swim /20",
                "swim/20",
                "swim (/ 20)",
                "swim (max 20)",
                "swim (Max.: 20 pts)",
                "swim max 20",
                "swim out of 20",
                "swim (out of 20,0)",
                "swim (points out of 20)",
                "swim (20 points)",
                "swim - 20 marks",
                "swim [0-20]",
                "swim (20P)",
                "swim (max. 20 Punkte)",
                "swim sur 20",
                "swim (von 20)",
                "swim (sobre 20)",
                "swim (20 pts, 10%)",
                "swim (Points: 20)",
                "swim [Total Pts: 20 Score]",
                "swim [Total Pts: 20 Score] |123",
                "swim Points Grade <Numeric MaxPoints:20 Weight:5>"
            })
    void marksAreScaledWithAndWithoutTheColumnsName(String header) throws IOException {
        for (String column : List.of("swim", header)) {
            List<String> lines = course(header).column(column).handIn("ada").imported();

            assertThat(lines.get(1)).isEqualTo("Ada,17.50,A");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "Lab 2~87.5",
                "Lab 20~87.5",
                "Lab (week 3)~87.5",
                "Lab 2026/27~87.5",
                "Lab (%)~87.5",
                "Lab 2 Points Grade~87.5",
                "Lab (100%)~87.50",
                "Lab 2 (week 3) [8]~7.00",
                "Lab 2, 8 pts~7.00",
                "Lab 1 /8~7.00",
                "Lab [7,5]~6.56",
                "Lab [1,000]~875.00"
            })
    void onlyAMaximumScales(String header, String mark) throws IOException {
        assertThat(course(header).column(header).handIn("ada").imported()).endsWith("Ada," + mark + ",A");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "swim (8)",
                "swim (48215)",
                "swim (2025)",
                "swim [2027]",
                "swim [0]",
                "swim (20%)",
                "swim 4 points",
                "swim [2] (max 20)",
                "swim [Total Pts: 20 Percentage] |1",
                "swim [Total Pts: up to 20 Score]",
                "swim 1/20"
            })
    void aNumberThatMayMeanSomethingElseIsRefused(String header) {
        assertThatThrownBy(() -> course(header).column(header).handIn("ada"))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll(header, "square brackets");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Name,SIS Login ID,swim (20)~Ada,ada,|not clear",
                "Name,swim [20],swim [5]~Ada,,|choose one with --column",
                "Name,swim [20]~Points Possible,10~Ada,|another maximum"
            })
    void theRestOfTheTableMayMakeItUnclear(String roster, String error) {
        assertThatThrownBy(() -> new TestCourse(folder, roster.replace('~', '\n')).handIn("ada"))
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Name,swim quiz [5]~Ada,|swim|Ada,,87.5",
                "Name,swim [20],swim~Ada,,|swim|Ada,,87.5",
                "Name~Ada|Lab [20]|Ada,17.50",
                "Name,swim (30)~Points Possible,20~Ada,|swim|Ada,17.50"
            })
    void theMaximumIsThatOfTheChosenColumn(String roster, String column, String line) throws IOException {
        assertThat(new TestCourse(folder, roster.replace('~', '\n'))
                        .column(column)
                        .handIn("ada")
                        .imported())
                .endsWith(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "First name,Last name,Email address,Last downloaded from this course",
                "First name,Last name,Email address,Assignment: SWIM (Real)",
                "Vorname,Nachname,E-Mail-Adresse,Zuletzt aus diesem Kurs geladen",
                "Vorname,Nachname,E-Mail-Adresse,Kurs gesamt (Punkte)",
                "Prénom,Nom,Adresse de courriel,Dernier téléchargement depuis ce cours",
                "Prénom,Nom,Adresse de courriel,Devoir\u00a0: SWIM (Brut)",
                "Nombre,Apellido(s),Dirección de correo,Último descargado desde este curso",
                "Nombre,Apellido(s),Dirección de correo,Total del curso (Real)"
            })
    void moodlesExportOfTheCourseIsRefused(String header) {
        assertThatThrownBy(() -> new TestCourse(folder, header + "\nAda,Byron,ada@uni.example,-").handIn("ada"))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("export of the whole course", "Download grading worksheet");
    }

    private TestCourse course(String header) throws IOException {
        return new TestCourse(folder, "Name\t" + header + "\tRoom\nAda\t\tA\n");
    }
}
