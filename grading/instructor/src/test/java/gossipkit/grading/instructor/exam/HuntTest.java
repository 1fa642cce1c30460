package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class HuntTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final List<Bug> BUGS = Bug.all(KIT, Swim.LAB);
    private static final Predicate<Bug> ANY = bug -> true;

    @TempDir
    private Path folder;

    @Test
    void fortyGetFortyBugsAndKeepThemWhenMoreCome() {
        Roster forty = roster(40);
        hunt("one").deal(forty, BUGS, ANY, 1);
        List<KnownMutant> first = bugs("one", forty);

        assertThat(hunt("one").deal(roster(45), BUGS, ANY, 1)).isEqualTo(5);

        assertThat(bugs("one", roster(45))).doesNotHaveDuplicates().containsSequence(first);
    }

    @Test
    void whoIsListedUnderAnIdKeepsTheBugWhenTheRostersNamesAreRead() throws IOException {
        Roster byId = roster("ID\nTeilnehmer/in7\nTeilnehmer/in8\n");
        Roster byName = roster("ID,Vollst\u00e4ndiger Name,Bewertung\nTeilnehmer/in7,Emmy,\nTeilnehmer/in8,Kurt,\n");
        hunt("one").deal(byId, BUGS, ANY, 1);

        assertThat(hunt("one").deal(byName, BUGS, ANY, 1)).isZero();
        assertThat(bugs("one", byName)).isEqualTo(bugs("one", byId));
    }

    @Test
    void aBugThatNoCheckNoticesIsNotDealt() {
        List<Bug> noticed = BUGS.subList(3, 5);

        hunt("one").deal(roster(4), BUGS, noticed::contains, 1);

        assertThat(bugs("one", roster(4)))
                .containsOnly(noticed.get(0).mutant(), noticed.get(1).mutant());
    }

    @Test
    @Tag("weekly")
    void theChecksOfACourseMissTheBugsOfWhatItDrops() {
        Lab whole = Labs.of("versions");
        Lab shorter = CourseLabs.of("versions", "points: {merge: 50, delete: 0, restart: 0}");
        Equipment kit = Equipment.ofKit();

        assertThat(Bug.all(KIT, whole))
                .filteredOn(bug -> bug.mutant().declared().equals("delete"))
                .allMatch(new BugDetector(kit.outcomes(whole), kit.loader(), 1)::notices)
                .anyMatch(Predicate.not(new BugDetector(kit.outcomes(shorter), kit.loader(), 1)::notices));
    }

    @Test
    void untouchedFoldersGetNoPointsWhateverTheirLearnersAreCalled() throws IOException {
        Path roster =
                Files.writeString(folder.resolve("class.csv"), "Name\nZo\u00eb Wei\u00df\n\u738b\u82b3\nAda\nada\n");
        Path seed = Files.writeString(Files.createTempFile(folder, "seed", null), "a secret that is long enough");
        Path exam = folder.resolve("exam");
        KitRun.of("hunt", exam, "--lab=versions", "--roster", roster, "--hidden-seed", seed)
                .ending(0);

        String said = KitRun.of(
                        "hunt", exam, "--mark", exam.resolve("learners"), "--roster", roster, "--hidden-seed", seed)
                .ending(0);

        assertThat(said).contains("4 marks written", "4 are 0", "no notices");
    }

    @Test
    void whoWasListedByNameKeepsTheBugOnMoodlesWorksheet() throws IOException {
        Roster byName = roster("Name\nEmmy\nKurt\n");
        Roster worksheet = roster("Identifier,Full name,Grade\nParticipant 7,Emmy,\nParticipant 8,Kurt,\n");
        hunt("one").deal(byName, BUGS, ANY, 1);

        assertThat(bugs("one", worksheet)).isEqualTo(bugs("one", byName));
    }

    @Test
    void aHuntRemembersItsLab() {
        Lab sets = Labs.of("sets");
        new Hunt(new RecordedFolder(folder, new Backups()), Optional.of(sets), KIT)
                .deal(roster(1), Bug.all(KIT, sets), ANY, 1);

        assertThat(new Hunt(new RecordedFolder(folder, new Backups()), Optional.empty(), KIT)
                        .task()
                        .lab())
                .isEqualTo(sets);
        assertThat(folder.resolve("learners/learner0/HUNT.md"))
                .content()
                .contains("`ReplicatedSet.java`", "grading/kit grade sets")
                .doesNotContain("swim", "@");
        assertThatThrownBy(() -> new Hunt(new RecordedFolder(folder, new Backups()), Optional.of(Swim.LAB), KIT))
                .hasMessageContaining("is about the lab sets");
    }

    @Test
    void theSecretDecidesWhoGetsWhich() {
        hunt("one").deal(roster(3), BUGS, ANY, 1);
        hunt("same").deal(roster(3), BUGS, ANY, 1);
        hunt("other").deal(roster(3), BUGS, ANY, 2);

        assertThat(bugs("one", roster(3))).isEqualTo(bugs("same", roster(3))).isNotEqualTo(bugs("other", roster(3)));
    }

    @Test
    @Tag("weekly")
    void showingAndMendingEarnHalfEach() throws IOException {
        Bug bug = bug("leave-keeps-the-incarnation");
        hunt("hunt").deal(roster(5), List.of(bug), ANY, 1);
        String mended = bug.rearranged(7).replace("LEFT, self.incarnation()", "LEFT, self.incarnation() + Next.STEP");
        handIn("learner0", mended, "node1.leave(); assertThat(node1.allMembers().get(0).incarnation()).isOne();");
        Files.writeString(
                folder.resolve("in/learner0/Next.java"),
                "package gossipkit.exercise.swim; interface Next { int STEP = 1; }");
        Path given = folder.resolve("in/learner0").resolve(Swim.FILE);
        Files.move(given, given.resolveSibling("mended.java"));
        Files.copy(hunt("hunt").learners().resolve("learner0").resolve(Swim.FILE), given);
        Files.writeString(folder.resolve("in/learner4.rar"), "Rar!");
        handIn(
                "learner1",
                bug.source().replace("LEFT, self.incarnation()", "LEFT, self.incarnation() + 0"),
                "assertThat(1).isZero();");
        handIn("learner2", Files.readString(KIT.solution(Swim.LAB).resolve(Swim.FILE)), "");
        Path roster = Files.writeString(
                folder.resolve("roster.csv"), "Name\nlearner0\nlearner1\nlearner2\nlearner3\nlearner4");
        Path seed = Files.writeString(Files.createTempFile(folder, "seed", null), "a secret that is long enough");

        String said = KitRun.of(
                        "hunt",
                        folder.resolve("hunt"),
                        "--mark",
                        folder.resolve("in"),
                        "--roster",
                        roster,
                        "--hidden-seed",
                        seed)
                .ending(0);

        assertThat(said)
                .contains("learner0: 100.0, shown; mended; graded file: mended.java", "learner3: handed in nothing")
                .contains("learner4.rar is not a zip")
                .doesNotContain("learner4.rar: 0.0")
                .containsPattern("learner1: 0.0, not shown: .* FAILED on the reference.*; not mended: .* fails leave")
                .containsPattern("learner2: 0.0, not shown: no test fails .* is not the class that you got");
        assertThat(folder.resolve("hunt/gradebook.csv")).content().startsWith("Name,hunt\r\nlearner0,100.0\r\n");
    }

    private void handIn(String name, String source, String test) {
        OutputFolder own = new OutputFolder(folder.resolve("in").resolve(name));
        own.write(Swim.FILE, source);
        own.write(HuntTask.TEST, HuntTask.of(KIT, Swim.LAB).test().replace("isTrue();", "isTrue();" + test));
    }

    private static Bug bug(String id) {
        return BUGS.stream()
                .filter(bug -> bug.mutant().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private Hunt hunt(String name) {
        return new Hunt(new RecordedFolder(folder.resolve(name), new Backups()), Optional.empty(), KIT);
    }

    private List<KnownMutant> bugs(String name, Roster roster) {
        return roster.learners().stream()
                .map(hunt(name)::bugOf)
                .map(bug -> bug.orElseThrow().mutant())
                .toList();
    }

    private Roster roster(String table) throws IOException {
        Path file = Files.writeString(folder.resolve("roster.csv"), table);
        return Roster.of(Table.read(file, Roster.LAYOUT, warning -> {}));
    }

    private static Roster roster(int size) {
        return Roster.of(IntStream.range(0, size)
                .mapToObj(number -> new Submission("learner" + number, Optional.empty(), "", new TreeMap<>()))
                .toList());
    }
}
