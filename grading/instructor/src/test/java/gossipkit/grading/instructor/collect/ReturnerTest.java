package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ReturnerTest {

    private static final Returner.Result PUSHED = Returner.Result.Delivered.PUSHED;
    private static final Returner.Result UNCHANGED = Returner.Result.Delivered.UNCHANGED;

    @TempDir
    private Path home;

    private CollectDesk desk;
    private Origin ada;
    private String work;

    @BeforeEach
    void open() throws IOException {
        desk = new CollectDesk(home);
        ada = desk.origin("ada");
        work = ada.push("work");
    }

    @Test
    void onlyAChangedReportMakesACommitAndNoOtherBranchMoves() throws Exception {
        desk.configure(
                "[user]\nname = Prof. Größe\n[push]\nfollowTags = true\n[commit]\ngpgSign = true\n[core]\nautocrlf = true\n");

        assertThat(giveBack("first\r\n", "ada")).containsExactly(PUSHED);
        assertThat(giveBack("first\r\n", "ada")).containsExactly(UNCHANGED);
        assertThat(giveBack("second", "ada")).containsExactly(PUSHED);

        assertThat(onServer("log", "--format=%an: %s", "feedback").lines())
                .hasSize(2)
                .containsOnly("Prof. Größe: Return the report on swim [skip ci]");
        assertThat(onServer("ls-tree", "--name-only", "feedback").lines()).containsExactly("README.md", "report.html");
        assertThat(onServer("show", "feedback:README.md")).isEqualTo("second");
        assertThat(onServer("for-each-ref", "--format=%(refname:short)").lines())
                .containsExactly("feedback", "main");
        assertThat(onServer("rev-parse", "main")).startsWith(work);
    }

    @Test
    void aBranchThatWasThereKeepsItsCommitsAndOtherFiles() throws Exception {
        desk.collect("ada");
        String theirs = ada.commit("notes", Optional.of(work), "since the last look");
        ada.set(Map.of("refs/heads/feedback", theirs));

        assertThat(giveBack("report", "ada")).containsExactly(PUSHED);

        assertThat(onServer("rev-parse", "feedback^")).startsWith(theirs);
        assertThat(onServer("show", "feedback:work.txt")).isEqualTo("notes");
    }

    @Test
    void aRepositoryThatCannotTakeTheReportIsNamedAndTheOthersGoOn() throws Exception {
        desk.origin("empty");
        Origin odd = desk.origin("odd");
        odd.set(Map.of("refs/heads/feedback", odd.push("work")));
        Files.writeString(odd.folder().resolve("HEAD"), "ref: refs/heads/feedback\n");

        assertThat(giveBack("report", "empty", "gone", "odd", "ada"))
                .map(Object::toString)
                .satisfiesExactly(
                        empty -> assertThat(empty).contains("on empty", "would become its default"),
                        gone -> assertThat(gone).contains("on gone", "does not exist"),
                        worksThere -> assertThat(worksThere).contains("on odd", "is its default branch"),
                        done -> assertThat(done).isEqualTo("PUSHED"));
    }

    @Test
    void aBranchThatStandsInForTheDefaultOneStaysTheHandIn() throws Exception {
        ada.set(Map.of("refs/heads/master", work));
        ada.delete("refs/heads/main");
        giveBack("report", "ada");

        desk.collect("ada");

        assertThat(desk.lastLook("ada").branches()).containsKey("feedback");
        assertThat(desk.lastLook("ada").head()).contains(work);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aRejectedPushQuotesTheServer() throws Exception {
        desk.script("server/swim-ada.git/hooks/pre-receive", "echo 'error: archived' >&2; exit 1");

        assertThat(giveBack("report", "ada")).singleElement().asString().contains("rejects the push", "declined");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aPushOfSomebodyElseAtTheSameTimeIsKept() throws Exception {
        String theirs = ada.commit("notes", Optional.empty(), "meanwhile");
        Path ssh = desk.script("bin/ssh", """
                for last; do :; done
                case $last in git-receive-pack*) [ -f %1$s ] || echo %2$s > %1$s;; esac
                exec sh -c "git ${last#git-}"
                """.formatted(ada.folder().resolve("refs/heads/feedback"), theirs));
        desk.configure("[core]\nsshCommand = " + ssh + "\n");
        desk.from = "git@127.0.0.1:" + desk.from;

        assertThat(giveBack("report", "ada")).containsExactly(PUSHED);

        assertThat(onServer("rev-parse", "feedback^")).startsWith(theirs);
    }

    private List<Returner.Result> giveBack(String text, String... logins) throws IOException, InterruptedException {
        Path results = home.resolve("grades");
        List<Deliveries.Delivery> reports = Stream.of(logins)
                .map(login -> new Deliveries.Delivery(login, login, desk.from.replace("{login}", login)))
                .toList();
        for (Deliveries.Delivery report : reports) {
            Deliveries.FILES.forEach(
                    name -> OutputFolder.writeFile(report.folderIn(results).resolve(name), text));
        }
        Deliveries deliveries = new Deliveries("swim", "../clones", reports, List.of());
        return new Returner(results, deliveries, UserGit.find(desk.environment, desk.limits)).run(Progress.NONE);
    }

    private String onServer(String... arguments) throws IOException {
        return Origin.git(ada.folder(), arguments);
    }
}
