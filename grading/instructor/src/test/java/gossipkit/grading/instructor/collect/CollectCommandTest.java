package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.gradebook.platform.RepositoryNames;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose repositories the command fetches, and whom it records as their owners. */
class CollectCommandTest {

    @TempDir
    private Path home;

    private CollectDesk desk;

    @BeforeEach
    void open() {
        desk = new CollectDesk(home);
    }

    /** A semicolon ends a line. */
    private Path table(String name, String lines) throws IOException {
        return Files.writeString(home.resolve(name), lines.replace(';', '\n') + "\n");
    }

    private KitRun collect(String roster, Object... options) throws IOException {
        return KitRun.of(Stream.concat(
                        Stream.of(
                                "collect", desk.clones(), "--roster", table("roster.csv", roster), "--from", desk.from),
                        Stream.of(options))
                .toArray());
    }

    private void origins(String... logins) throws IOException {
        for (String login : logins) {
            desk.origin(login);
        }
    }

    private List<String> owners(String name) {
        return desk.record(name).owners().stream().map(Owner::name).toList();
    }

    @Test
    void itNamesTheColumnTheCountsAndTheNextCommand() throws IOException {
        origins("ada");

        assertThat(collect("Name,Student ID,Email;Ada King,4711,ada@example.org")
                        .ending(0))
                .contains(
                        "the part before the @ in the roster's column \"Email\"",
                        "1 new, 0 changed, 0 unchanged, 0 failed",
                        " batch ");

        assertThat(desk.record("ada").owners())
                .containsExactly(new Owner("Ada King", List.of("ada@example.org", "4711"), Optional.of("ada")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Username,GitHub username;Ada,aking,@ada                                 | ada
            Name,Login,Student ID,Email;Ada,,ak12,ada@example.org                        | ak12
            Name,Student ID;Ada,4711                                                     | 4711
            Student,ID,SIS User ID,SIS Login ID,Section;Ada,17,4711,ada@example.org,One  | ada
            """)
    void theLikeliestColumnGivesTheLogin(String lines, String login) throws IOException {
        Roster roster = Roster.of(Table.read(table("roster.csv", lines), Roster.LAYOUT, _ -> {}));
        RepositoryNames names = new RepositoryNames(roster);

        assertThat(names.loginOf(
                        roster.learners().getFirst(), names.loginColumn().orElseThrow()))
                .contains(login);
    }

    @Test
    void learnersWithoutAUsableLoginOfTheirOwnAreNamedAndSkipped() throws IOException {
        assertThat(collect("Name,Login;Ada,;Bob,../x;Cy,same;Di,Same").ending(1))
                .contains(
                        "Ada has no login",
                        "Bob: \"../x\" cannot be part of a URL",
                        "Cy: \"same\" would name",
                        "4 skipped");
    }

    @Test
    @Tag("ci")
    void eachLoginOfTheTableIsCollectedAndOnlyGroupsGivesTheTeam() throws IOException {
        origins("Ada-K", "ada2", "bob");
        Path logins = table("logins.csv", "name,login;Ada,Ada-K;Ada,ada2;Bob,bob");
        Path groups = table("groups.csv", "name,group;Ada,Red");

        assertThat(collect(
                                "Name,Email,Group;Ada,a@x.org,T1;Bob,b@x.org,T1;Cy,c@x.org,T1",
                                "--logins",
                                logins,
                                "--groups",
                                groups)
                        .ending(1))
                .contains("Cy has no login", "3 new");

        assertThat(desk.folder().names())
                .map(name -> name + " " + desk.record(name).team().orElse("-"))
                .containsExactly("Ada-K Red", "ada2 Red", "bob -");
    }

    @Test
    @Tag("ci")
    void aLearnerWhoChangesTeamsLeavesTheOldRepositoryEvenIfNoFetchSucceeds() throws IOException {
        origins("red-pandas", "Blue");
        desk.from = desk.from.replace("{login}", "{team}");
        assertThat(collect("Name,Group;Ada,Red Pandas;Bob,Red Pandas;Cy,Blue;Di,R&D;Ed,")
                        .ending(1))
                .contains("\"Red Pandas\" is red-pandas", "\"R&D\" cannot be part", "Ed has no team");
        Files.move(home.resolve("server"), home.resolve("away"));

        assertThat(collect("Name,Group;Ada,Red Pandas;Bob,Blue;Cy,Blue").ending(1))
                .contains("red-pandas no longer counts for Bob", "2 failed");

        assertThat(owners("red-pandas")).containsExactly("Ada");
        assertThat(owners("Blue")).containsExactly("Bob", "Cy");
        assertThat(desk.record("red-pandas").team()).contains("Red Pandas");
    }

    @Test
    @Tag("ci")
    void aCorrectedLoginMovesItsLearnerButNobodyOfAnotherSection() throws IOException {
        origins("wrong", "ada", "bob", "wei1", "wei2");
        collect("Name,Login;Ada King,wrong").ending(0);
        collect("Name,ID,Login;Bob,1,bob;Wei Li,2,wei1").ending(0);

        collect("Name,ID,Login;Ada King,1,ada;Wei Li,3,wei2").ending(0);

        assertThat(owners("wrong")).isEmpty();
        assertThat(owners("ada")).containsExactly("Ada King");
        assertThat(owners("bob")).containsExactly("Bob");
        assertThat(owners("wei1")).containsExactly("Wei Li");
    }

    @Test
    @Tag("weekly")
    void loginsThatDifferInCaseKeepSeparateFolders() throws IOException {
        origins("Ada", "ada");
        collect("Login;Ada").ending(0);
        collect("Login;ada").ending(0);

        assertThat(collect("Login;ada").ending(0)).contains("1 unchanged");
        assertThat(collect("Login;Ada").ending(0)).contains("1 unchanged");

        assertThat(desk.folder().names()).hasSize(2).contains("Ada").doesNotContain("ada");
    }

    @Test
    @Tag("ci")
    @DisabledOnOs(OS.WINDOWS)
    void relativePathsWorkAndOnlyTheUserCanOpenTheFolder() throws IOException {
        desk.origin("ada").push("one");
        desk.from = Path.of("").toAbsolutePath().relativize(Path.of(desk.from)).toString();

        collect("Login;ada", "--handout", desk.from.replace("{login}", "ada")).ending(0);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(desk.clones())))
                .isEqualTo("rwx------");
    }

    @Test
    void wrongUsageWritesNothing() throws IOException {
        assertThat(collect("Name;Ada").ending(2)).contains("has no logins");
        desk.from = desk.from.replace("{login}", "{team}");
        assertThat(collect("Name;Ada").ending(2)).contains("names no teams");
        desk.from = desk.from.replace("{team}", "ada");
        assertThat(collect("Login;ada").ending(2)).contains("needs either {login} or {team}");

        assertThat(desk.clones()).doesNotExist();
    }
}
