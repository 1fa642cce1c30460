package gossipkit.grading.gradebook.reading;

import static gossipkit.grading.gradebook.TestCourse.CANVAS;
import static gossipkit.grading.gradebook.TestCourse.MOODLE;
import static gossipkit.grading.gradebook.TestCourse.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Legible;
import gossipkit.grading.gradebook.TestCourse;
import gossipkit.grading.gradebook.export.NameMask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorMatcherTest {

    private static final String MOODLE_TEAMS = """
    Identifier,Full name,Group,Grade,Maximum grade
    Participant 11,Emmy Noether,Night_Owls,,20
    Participant 12,Kurt Gödel,Night_Owls,,20
    Participant 13,Max Born,Default group,,20
    Participant 14,Ada Byron,A+,,20
    Participant 15,Alan Turing,A-,,20
    """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Zoe van Dijk_11",
                "11.zip",
                "011.jar",
                "ZOE@uni.example",
                "zoe.tar.gz",
                "van Dijk, Zoe",
                "Zoe van Dijk_11_assignsubmission_file",
                "Zo van Dijk_11_assignsubmission_file",
                "Zoe Maria van Dijk_11_assignsubmission_file",
                "Owls-Zoe van Dijk_11_assignsubmission_file_",
                "Participant_11_assignsubmission_file_Gate.java",
                "Teilnehmerin_11_assignsubmission_file"
            })
    void aLearnerIsFoundByIdMailOrName(String file) throws IOException {
        assertThat(course(MOODLE).handIn(file).authors()).containsExactly(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Team A-Z_11_assignsubmission_file|but another name: if it is a team's, add a column Group",
                "11_11_assignsubmission_file|but another name",
                "Wei Li_11_assignsubmission_file|has the name of Wei Li, but the id of Zo",
                "Zoe van Dijk_99_assignsubmission_file|but another id",
                "Zoe van Dijk_99|but another id",
                "bob_12.zip|fits nobody",
                "wei-1.zip|fits nobody"
            })
    void anIdAndANameMustAgree(String file, String reason) throws IOException {
        TestCourse course = course(MOODLE).handIn(file);

        assertThat(course.authors()).isEmpty();
        assertThat(course.summary()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "03071.zip,0",
        "3072.zip,1",
        "hw_2_3072_Godel.zip,1",
        "3071-EmmyNoether-final.zip,0",
        "Emmy Noether_2026.zip,0",
        "Emmy Noether_88_assignsubmission_file,0",
        "307 (1).zip,2",
        "hw_2_3072.zip,1",
        "hw 2 Kurt Godel final.zip,1",
        "hw_4099_Kurt_Godel.zip,",
        "Kurt Godel and Emmy.zip,",
        "Team 307.zip,",
        "scan-3072-5518.zip,",
        "hw_2_307_Emmy_Noether.zip,",
        "3071_3072_Noether.zip,",
        "Emmy Noether_3072.zip,",
        "Emmy Noether_3099.zip,",
        "Emmy Noether_307_assignsubmission_file,"
    })
    void aFileFitsAStudentNumberOnlyIfNothingSpeaksAgainstIt(String file, Integer row) throws IOException {
        assertThat(course(PLAIN).handIn(file).authors().stream().findFirst().orElse(null))
                .isEqualTo(row);
    }

    @Test
    void aNameThatHasLostLettersFitsOnlyTogetherWithTheId() throws IOException {
        String roster = "Name,ID\n??? Born,3071\n";

        assertThat(course(roster).handIn("Born.zip").authors()).isEmpty();
        assertThat(course(roster).handIn("3071_Born.zip").authors()).containsExactly(0);
    }

    @Test
    void leadingZerosCountWhereTheyTellTwoLearnersApart() throws IOException {
        assertThat(course("ID\n0451\n451\n").handIn("451.zip").authors()).containsExactly(1);
        assertThat(course("ID\n0451\n451\n").handIn("00451.zip").authors()).isEmpty();
    }

    @Test
    void namesakesOfAPlainRosterAreToldApartOnlyIfItHasThePlatformsNumbers() throws IOException {
        String[] download = {"A Li_4_assignsubmission_file", "Bo_1_assignsubmission_file", "Cy_2_assignsubmission_file"
        };

        assertThat(course("Name,ID\nA Li,3\nA Li,4\nBo,1\nCy,2\n")
                        .handIn(download)
                        .authors())
                .containsExactly(1);
        assertThat(course("Name,ID\nA Li,3\nA Li,4\nBo,5\nCy,6\n")
                        .handIn(download)
                        .authors())
                .isEmpty();
    }

    @Test
    void aMoodleTeamIsItsMembersWhateverItsNumber() throws IOException {
        assertThat(course(MOODLE_TEAMS)
                        .handIn("Night Owls_13_assignsubmission_file")
                        .authors())
                .containsExactly(0, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Default group_assignsubmission_file", "A+_7_assignsubmission_file"})
    void noTeamIsGuessed(String file) throws IOException {
        assertThat(course(MOODLE_TEAMS).handIn(file).authors()).isEmpty();
    }

    @Test
    void aCanvasTeamNeedsTheIdOfAMember() throws IOException {
        String export =
                "name,canvas_user_id,login_id,group_name\n\"Byron, Ada\",21,ada,Team_1\nGrace Hopper,22,grace,%s";

        assertThat(course(CANVAS)
                        .groups(export.formatted("team_1"))
                        .handIn("team_1_22_900_Gate.java")
                        .authors())
                .containsExactly(2, 3);
        assertThat(course(CANVAS)
                        .groups(export.formatted("team_2"))
                        .handIn("team_1_22_900_Gate.java")
                        .summary())
                .contains("its id is not that of a member", "0 marks written");
    }

    @Test
    void aNumberedGroupIsAlsoCalledAfterItsColumn() throws IOException {
        assertThat(course("Name,Group\nEmmy,1\nKurt,11\nMax,1\n")
                        .handIn("group1.zip")
                        .authors())
                .containsExactly(0, 2);
    }

    @Test
    void theUploadOfANamesakeWhoHasLeftIsNotAClassmatesEvenIfItSaysSo() throws IOException {
        TestCourse course = course(CANVAS.replace(",21,", ",121,"))
                .handIn("byronbo_999_9992_121_Byron.zip", "byronbo_121_9991_Gate.java", "hoppergrace_22_9990_a.zip");

        assertThat(course.book().ledger().ownersOf("byronbo_999_9992_121_Byron.zip"))
                .isEmpty();
        assertThat(course.summary()).contains("no mark for byronbo_999: ");
    }

    @Test
    void anAnonymousUploadIsNobodys() throws IOException {
        assertThat(course(CANVAS).handIn("anon_00021_900_Gate.java").summary())
                .contains("anon_00021: is anonymous", "0 marks written");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ds-lab-zed",
                "ds-lab-b-ob",
                "Lab_B_ob_attempt_2027-03-01-10-00-00",
                "ds-lab-annabel",
                "ds-lab-ann-bob",
                "Ann Berg (ann@elsewhere.example)",
                "Max Other"
            })
    void aPartThatOnlyResemblesALearnerGivesNoMark(String file) throws IOException {
        TestCourse course = course(
                        "Name,Login,Email,Team\nAnn Berg,ann,a@uni.example,\nBob Ek,bob,,\nMax Sun,ds,max@uni.example,Owls\n")
                .handIn(file, "ds-lab-ann", "ds-lab-bob", "ds-lab-owls");

        assertThat(course.summary()).contains("3 marks written", "1 submission fits nobody");
    }

    @ParameterizedTest
    @CsvSource({
        "mary-kay ann bob, 2, true",
        "kay_mary ann bob, 2, true",
        "ds-lab-mary-kay ds-lab-ann ds-lab-bob, 2, true",
        "mary-kay mary-jo ann, 2, true",
        "kay ann bob, 3, false",
        "kay-swim ann bob, 2, true",
        "kay-swim ann-swim bob, 3, false",
        "ds-mary-kay ds-mary-jones ds-ann ds-bob, 2, true",
        "Alan-Kay-final ann bob, 3, false",
        "4711-final ann bob, 3, false",
        "kay-final ann-work bob, 1, true",
        "ds-kay ds-owls ds-foxes, 5, false",
        "ds-kay ds-4712 ds-4713, 3, false",
        "ds-kay ds-zed ds-yan, 1, false",
        "hw-kay hw-4712 bob, 3, false",
        "ds2-kay ds2-ann ds1-bob ds1-cy ds1-mary-jo, 3, true"
    })
    void aFolderWithOnlyALoginMustFitThePatternOfNames(String folders, int marks, boolean isDoubted)
            throws IOException {
        TestCourse course = course("""
                        Name,Login,ID,Team
                        Alan Kay,kay,4711,
                        Ann Berg,ann,4712,
                        Bob Ek,bob,4713,
                        Cy Young,cy,4714,
                        Jo Sun,mary-jo,4715,
                        Di Fox,di,4716,Foxes
                        Ed Fox,ed,4717,Foxes
                        Flo Owl,flo,4718,Owls
                        Gil Owl,gil,4719,Owls
                        """)
                .handIn(Stream.of(folders.split(" "))
                        .map(name -> name + "/Gate.java")
                        .toArray(String[]::new));

        assertThat(course.summary()).containsPattern(marks + " marks? written");
        assertThat(course.summary().contains("may be a longer login")).isEqualTo(isDoubted);
    }

    @Test
    void namesAreMaskedInIdentifiersAndEscapedText() throws IOException {
        UnaryOperator<String> mask =
                new NameMask(course(PLAIN).handIn("307").book().ledger().roster(), List.of());

        assertThat(mask.apply(Legible.line("KurtGödelUtil.java:307: EMMY_NOETHER, noetheremmy, 03072, maximum $1 é")))
                .isEqualTo(Legible.line("******Util.java:307: ***_***, ***, ***, maximum $1 é"));
    }

    private TestCourse course(String roster) throws IOException {
        return new TestCourse(folder, roster);
    }
}
