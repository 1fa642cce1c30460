package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.clones.Look;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is recorded of repositories in local folders, and what is stored. */
class LooksTest {

    @TempDir
    private Path home;

    private CollectDesk desk;
    private Origin ada;

    @BeforeEach
    void open() throws IOException {
        desk = new CollectDesk(home);
        ada = desk.origin("ada");
    }

    @Test
    void aLookHasTheBranchesAndTheTagsThatLeadToCommits() throws Exception {
        String first = ada.push("one");
        String second = ada.push("two");
        String tag = ada.object("tag", "object " + first + "\ntype commit\ntag v1\ntagger A <a@b> 1 +0000\n\nv1\n");
        ada.set(Map.of(
                "refs/heads/old",
                first,
                "refs/tags/v1",
                tag,
                "refs/tags/file",
                ada.object("blob", "x"),
                "refs/pull/1/head",
                first));
        desk.now = CollectDesk.START.plusMillis(900);

        assertThat(desk.collect("ada").text()).isEqualTo("1 new, 0 changed, 0 unchanged, 0 failed");

        assertThat(desk.record("ada").looks())
                .containsExactly(new Look(
                        CollectDesk.START,
                        CollectDesk.START,
                        "main",
                        new TreeMap<>(Map.of("main", second, "old", first)),
                        new TreeMap<>(Map.of("v1", first))));
        Schemas.assertValid("collected", Files.readString(desk.clones().resolve(".collected/repositories/ada.json")));
        assertThat(desk.collect("ada").unchanged()).isOne();
    }

    @Test
    void theSameStateOnlyMovesTheEndOfTheLookAndNeverBackwards() throws Exception {
        desk.collect("ada");
        desk.now = CollectDesk.START.plusSeconds(60);
        assertThat(desk.collect("ada").unchanged()).isOne();
        ada.push("one");
        desk.now = CollectDesk.START.minusSeconds(60);
        assertThat(desk.collect("ada").changed()).isOne();

        Instant later = CollectDesk.START.plusSeconds(60);
        assertThat(desk.record("ada").looks())
                .map(look -> List.of(look.first(), look.last(), look.branches().size()))
                .containsExactly(List.of(CollectDesk.START, later, 0), List.of(later, later, 1));
    }

    @Test
    void aFailedFetchIsNoLookAndMakesNoFolder() throws Exception {
        desk.collect("ada");
        Path away = Files.move(ada.folder(), home.resolve("away"));
        desk.now = CollectDesk.START.plusSeconds(60);

        assertThat(desk.collect("ada", "bob").failures()).hasSize(2).allMatch(why -> why.contains("does not exist"));

        assertThat(desk.lastLook("ada").last()).isEqualTo(CollectDesk.START);
        assertThat(desk.record("ada").failure()).contains(desk.now);
        assertThat(desk.clones().toFile().list()).containsOnly(".collected", "ada");
        Files.move(away, ada.folder());
        desk.collect("ada");
        assertThat(desk.record("ada").failure()).isEmpty();
    }

    @Test
    void aFolderThatCollectDidNotMakeIsLeftAlone() throws Exception {
        Path own = Files.createDirectories(desk.clones().resolve("ada"));
        desk.origin("bob");

        CollectSummary summary = desk.collect("ada", "bob");

        assertThat(summary.failures()).singleElement().asString().contains("collect did not make " + own);
        assertThat(own).isEmptyDirectory();
        assertThat(desk.folder().names()).containsExactly("bob");
    }

    @Test
    void anotherRepositoryUnderTheSameNameIsRefusedBeforeAnyFetch() throws Exception {
        desk.collect("ada");
        desk.from = desk.from.replace("swim-{", "sets-{");

        assertThatThrownBy(() -> desk.collect("bob", "ada"))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("Collect into another folder");

        assertThat(desk.record("ada").failure()).isEmpty();
    }

    @Test
    @Tag("ci")
    void theFolderIsAnOrdinaryRepositoryThatKeepsEachCommitAndCanBeMoved() throws Exception {
        ada.push("one");
        desk.collect("ada");
        String replaced = ada.push("two");
        desk.collect("ada");
        String latest = ada.forcePush("three", "rewritten");
        desk.collect("ada");

        Path moved = Files.move(desk.clones(), home.resolve("moved")).resolve("ada");

        assertThat(moved.toFile().list()).containsOnly(".git");
        assertThat(Origin.git(moved, "log", "--format=%H")).isEqualTo(latest);
        Origin.git(moved, "checkout", "main");
        assertThat(moved.resolve("work.txt")).hasContent("three");
        Origin.git(moved, "gc", "--prune=now");
        Origin.git(moved, "fsck", "--full");
        assertThat(Origin.git(moved, "show", replaced + ":work.txt")).isEqualTo("two");

        Files.move(moved.getParent(), desk.clones());
        String next = ada.push("four");
        assertThat(desk.collect("ada").changed()).isOne();
        assertThat(desk.git("ada", "rev-parse", "HEAD", "origin/main").lines()).containsExactly(latest, next);
        assertThat(desk.git("ada", "status", "--porcelain")).isEmpty();
    }

    @ParameterizedTest
    @Tag("ci")
    @ValueSource(booleans = {true, false})
    void theFilesOfATemplateAreStoredOnce(boolean withHandout) throws Exception {
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        String large = Base64.getEncoder().encodeToString(noise);
        for (String login : List.of("handout", "bob", "eve")) {
            desk.origin(login).forcePush(large, "initial commit of " + login);
        }
        desk.configure("[transfer]\nunpackLimit = 1\n");
        desk.handout = withHandout ? Optional.of(desk.from.replace("{login}", "handout")) : Optional.empty();

        assertThat(desk.collect("bob", "eve").added()).isEqualTo(2);

        assertThat(PathUtils.sizeOfDirectory(desk.clones())).isBetween(200_000L, 300_000L);
    }

    @Test
    @Tag("ci")
    void theHandoutIsRememberedAndEachOfItsTipsStaysOnRecord() throws Exception {
        Origin handout = desk.origin("handout");
        String first = handout.push("one");
        desk.handout = Optional.of(handout.folder().toString());
        desk.collect("ada");
        desk.handout = Optional.of(home.resolve("typo").toString());
        assertThat(desk.collect("ada").failures()).singleElement().asString().startsWith("the handout was not fetched");
        String second = handout.forcePush("two", "rewritten");
        desk.handout = Optional.empty();

        assertThat(desk.collect("ada").isComplete()).isTrue();

        assertThat(desk.folder().handoutTips()).containsExactly(first, second);
        assertThat(Origin.git(desk.folder().sharedRepository(), "rev-list", "--all")
                        .lines())
                .containsOnly(first, second);
    }

    @Test
    @Tag("ci")
    void noNameOfABranchBreaksALaterLook() throws Exception {
        String commit = ada.push("one");
        ada.set(Map.of("refs/heads/a", commit));
        desk.collect("ada");
        ada.delete("refs/heads/a");
        List<String> names = Stream.concat(
                        Stream.of("a/b", "Main", "HEAD", "con", "-f", "\"q\"", "é\u2028x", commit, "x".repeat(60_000)),
                        IntStream.range(0, 3_000).mapToObj(number -> "many/" + number))
                .toList();
        ada.set(names.stream().collect(Collectors.toMap(name -> "refs/heads/" + name, _ -> commit)));
        assertThat(desk.collect("ada").failures()).isEmpty();
        String next = ada.push("two");

        assertThat(desk.collect("ada").failures()).isEmpty();

        assertThat(desk.lastLook("ada").branches().keySet()).containsAll(names).hasSize(names.size() + 1);
        assertThat(desk.git("ada", "rev-parse", "origin/main")).isEqualTo(next);
    }

    @Test
    @Tag("weekly")
    void tooManyBranchesFailOnlyThatRepositoryUntilTheyAreDeleted() throws Exception {
        ada.set(Map.of("refs/heads/" + "x".repeat(2_000), ada.push("one")));
        desk.origin("bob");
        desk.limits = new GitLimits(Duration.ofMinutes(1), Duration.ofMinutes(1), 1_000);

        assertThat(desk.collect("ada", "bob").failures())
                .singleElement()
                .asString()
                .contains("ada", "longer than 1 kB");

        ada.delete("refs/heads/" + "x".repeat(2_000));
        assertThat(desk.collect("ada", "bob").isComplete()).isTrue();
    }

    @Test
    @Tag("ci")
    void repositoriesThatTheKitCannotReadAreNamed() throws Exception {
        Origin.git(home, "init", "--object-format=sha256", "server/swim-bob.git");
        Origin.git(
                home.resolve("server/swim-bob.git"),
                "-c",
                "user.name=B",
                "-c",
                "user.email=b@example.org",
                "commit",
                "--allow-empty",
                "-m",
                "one");
        String lost = ada.push("one");
        Files.writeString(ada.folder().resolve("shallow"), ada.push("two") + "\n");
        Files.delete(ada.fileOf(lost));

        assertThat(desk.collect("ada", "bob").failures())
                .satisfiesExactly(
                        why -> assertThat(why).contains("whole history"),
                        why -> assertThat(why).contains("SHA-256"));
    }

    @Test
    @Tag("weekly")
    void aDamagedRecordCostsNobodyElseTheirLook() throws Exception {
        desk.origin("bob");
        desk.collect("ada", "bob");
        Path record = Files.writeString(desk.clones().resolve(".collected/repositories/ada.json"), "{");

        CollectSummary summary = desk.collect("ada", "bob");

        assertThat(summary.unchanged()).isOne();
        assertThat(summary.failures()).singleElement().asString().contains("is damaged");
        assertThat(record).hasContent("{");
    }

    @Test
    @Tag("ci")
    void aFirstLookSurvivesAKillJustBeforeItsFolderAppears() throws Exception {
        String commit = ada.push("one");
        desk.collect("ada");
        Files.move(desk.clones().resolve("ada"), desk.clones().resolve(".collected/unfinished/ada"));
        ada.delete("refs/heads/main");

        desk.collect("bob");

        assertThat(desk.git("ada", "log", "--format=%H")).isEqualTo(commit);
    }

    @Test
    @Tag("ci")
    @DisabledOnOs(OS.WINDOWS)
    void theUsersHooksDefaultsAndRepositoryVariablesHaveNoEffect() throws Exception {
        Path ran = home.resolve("ran");
        Path hook = desk.script("template/hooks/reference-transaction", "touch " + ran);
        desk.configure("""
                [core]
                hooksPath = %s
                fsmonitor = %s
                [init]
                templateDir = %s
                defaultObjectFormat = sha256
                [transfer]
                fsckObjects = true
                """.formatted(hook.getParent(), hook, hook.getParent().getParent()));
        Stream.of("GIT_DIR", "GIT_OBJECT_DIRECTORY", "GIT_NAMESPACE", "GIT_TRACE")
                .forEach(name -> desk.environment.put(name, ran.toString()));
        String odd = ada.object(
                "commit",
                "tree " + ada.object("tree", "") + "\nauthor A <a@b> 01 +0\ncommitter A <a@b> 1 +0000\n\nodd\n");
        ada.set(Map.of("refs/heads/main", odd));

        assertThat(desk.collect("ada").failures()).isEmpty();

        assertThat(desk.lastLook("ada").head()).contains(odd);
        assertThat(ran).doesNotExist();
    }
}
