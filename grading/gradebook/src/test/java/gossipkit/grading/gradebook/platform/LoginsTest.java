package gossipkit.grading.gradebook.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.TestCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginsTest {

    private static final String ROSTER = """
            Name,ID,Email
            Ann Lee,1001,ann@uni.example
            Bob Ek,bob,bob@uni.example
            Cy Sun,1003,cy@uni.example
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,login~Ann Lee,Owl-77~Bob Ek,",
                "1001,@owl-77",
                "Email;Login~ann@uni.example;https://git.example/owl-77",
                "Login,GitHub username~1001,owl-77",
                "\"identifier\",\"github_username\",\"github_id\",\"name\"~\"Lee, Ann\",\"OWL-77\",\"1003\",\"Cy Sun\"~"
                        + "\"bob\",\"\",\"\",\"\"",
                "username,first_name,last_name,email,section,github_id,role~owl-77,Ann,Lee,,A,1003,student~"
                        + ",,,bob@uni.example,,,student~nameless,,,,,5,student"
            })
    void aTableOrAClassroomsRosterNamesTheAuthor(String table) throws IOException {
        TestCourse course = course(table).handIn("ds-swim-oWl-77");

        assertThat(course.authors()).containsExactly(0);
        assertThat(course.warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@owl",
                "owl/",
                "https://github.com/owl/",
                "HTTP://git.example:8080/owl",
                "www.github.com/owl",
                "https://gitlab.com/@owl",
                "https://github.com/owl?tab=repositories"
            })
    void aMentionOrTheAddressOfAProfileIsALoginInEachTable(String cell) throws IOException {
        TestCourse inTable = course("name,login~Ann Lee," + cell).handIn("hw-owl");
        TestCourse inRoster = new TestCourse(folder, "Name,GitHub username\nAnn Lee," + cell + "\nBob Ek,lark")
                .handIn("hw-owl/A.java", "hw-lark/A.java", "hw-barn-owl/A.java");
        Roster roster = inRoster.book().ledger().roster();
        RepositoryNames names = new RepositoryNames(roster);

        assertThat(inTable.authors()).containsExactly(0);
        assertThat(authorsOf(inRoster, "hw-owl", "hw-barn-owl")).isEqualTo("Ann Lee,");
        assertThat(names.loginOf(
                        roster.learners().getFirst(), names.loginColumn().orElseThrow()))
                .contains("owl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://github.com/owl/swim", "https://github.com/", "2027/owl", "owl@uni.example"})
    void noLoginIsGuessedFromOtherText(String cell) {
        assertThat(Logins.loginIn(cell)).isEqualTo(cell);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hw-max hw-max-power hw-power|Ann Lee,Bob Ek,Cy Sun",
                "hw-max-power|Bob Ek",
                "max-power-swim power-swim|Bob Ek,Cy Sun",
                "max power.zip ds-swim-max-power|Ann Lee,Cy Sun,",
                "hw-max hw-maxi hw-solar-power hw-max-1|Ann Lee,,,",
                "max solar-power|Ann Lee,",
                "hw-zed hw-yan hw-solar-power|,,",
                "max-power-max max-power-power max-power-1003|Ann Lee,Cy Sun,Cy Sun"
            })
    void aLoginCountsOnlyAsAWhole(String clones, String authors) throws IOException {
        TestCourse course = course("Ann Lee,max~Bob Ek,max-power~Cy Sun,power").handIn(clones.split(" "));

        assertThat(authorsOf(course, clones.split(" "))).isEqualTo(authors);
    }

    @Test
    void aLoginMayBeTheIdOfAClassmateWhoseLoginIsKnown() throws IOException {
        TestCourse course = course("Ann Lee,bob~Bob Ek,cy-sun~Cy Sun,1001").handIn("hw-bob", "hw-cy-sun", "hw-1001");

        assertThat(authorsOf(course, "hw-bob", "hw-cy-sun", "hw-1001")).isEqualTo("Ann Lee,Bob Ek,Cy Sun");
    }

    @Test
    void aLoginThatIsTheIdOfAClassmateWithoutOneGivesNoMark() throws IOException {
        assertThat(course("Ann Lee,bob").handIn("hw-bob").summary())
                .contains("has the login of Ann Lee, which is also the id or name of Bob Ek", "0 marks written");
    }

    @Test
    void theCloneOfAnotherSectionIsNobodysEvenIfItsLoginIsAnId() throws IOException {
        TestCourse course = course("Ann Lee,owl~Dorothy Vaughan,bob").handIn("hw-bob", "hw-owl");

        assertThat(authorsOf(course, "hw-bob", "hw-owl")).isEqualTo(",Ann Lee");
        assertThat(course.summary()).contains("has the login of Dorothy Vaughan, who is not on the roster");
    }

    @Test
    void eitherLoginOfALearnerFitsButTwoClonesGiveNoMark() throws IOException {
        String table = "Ann Lee,owl~Ann Lee,lark~Ann Lee,OWL";

        assertThat(course(table).handIn("hw-lark").authors()).containsExactly(0);
        assertThat(course(table).handIn("hw-lark", "hw-owl").summary()).contains("has several submissions");
    }

    @Test
    void aTeamThatIsNamedAfterItsLoginsStaysATeam() throws IOException {
        TestCourse course = course("Ann Lee,owl~Bob Ek,lark").groups("Ann Lee,owl-lark\nBob Ek,owl-lark");

        assertThat(course.handIn("owl-lark-swim").authors()).containsExactly(0, 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Ann Lee,owl~Bob Ek,Owl|line 2, column \"login\": \"Owl\" is the login of Ann Lee in an earlier line",
                "Ann Lea,owl|did you mean Ann Lee?",
                "login~owl|does not say whose logins these are",
                "name,account~Ann Lee,owl|there is no column \"login\""
            })
    void aWrongTableIsRefused(String table, String error) {
        assertThatThrownBy(() -> course(table)).isInstanceOf(UsageError.class).hasMessageContaining(error);
    }

    @Test
    void theAdviceForACloneThatFitsNobodyNamesTheOption() throws IOException {
        assertThat(new TestCourse(folder, ROSTER).handIn("hw-owl").summary()).contains("--logins");
    }

    private TestCourse course(String logins) throws IOException {
        return new TestCourse(folder, ROSTER).logins(logins.replace('~', '\n'));
    }

    private static String authorsOf(TestCourse course, String... clones) {
        return Stream.of(clones)
                .map(clone -> course.book().ledger().ownersOf(clone).stream()
                        .map(Learner::name)
                        .collect(Collectors.joining("+")))
                .collect(Collectors.joining(","));
    }
}
