package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SimulateCommandTest {

    private static final String[] STORM = {
        "simulate",
        "solution",
        "--nodes",
        "50",
        "--fanout",
        "3",
        "--latency",
        "10..50ms",
        "--loss",
        "5%",
        "--duplicate",
        "1%",
        "--crash",
        "3@10s",
        "--restart",
        "node7@20s",
        "--partition",
        "0-24/25-49@15s..40s",
        "--for",
        "60s",
        "--seed",
        "7"
    };

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void tellsAStormRoundByRoundAndWhatTheoryExpects() {
        assertThat(kit(STORM)).isZero();
        List<String> lines = out.toString().lines().toList();
        assertThat(lines.get(0))
                .isEqualTo("solution: 50 members, 60.0 s, seed 7, latency 10..50ms, loss 5%, duplicate 1%, crash 3@10s,"
                        + " restart node7@20s, partition 0-24/25-49@15s..40s");
        assertThat(lines.get(1)).isEqualTo("latency 10 to 50 ms, loss 5 %, duplicates 1 %, fanout 3, a round of 1.0 s");
        assertThat(lines.stream().filter(line -> line.matches(" +[0-9]+ +[0-9]+\\.0 s .*")))
                .hasSize(60);
        assertThat(out.toString())
                .contains("node7 crashed; node7 restarted", "node1..node25 split off", "the network was healed")
                .containsPattern("\n all agree after the network was healed +([0-9.]+ s|not yet)  about [0-9.]+ s: ")
                .containsPattern("\n messages sent +[0-9,]+  at least [0-9,]+: ")
                .containsPattern("\n   Ping +[0-9,]+  about [0-9,]+: ")
                .containsPattern("\n   loss +[0-9,]+  about [0-9,]+: ")
                .containsPattern("\n the median crash first suspected +[0-9.]+ s  about 2\\.0 s: ")
                .containsPattern("\n false deaths declared +[0-9,]+  about 0: ");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void textJsonAndCsvTellTheSame() throws IOException {
        assertThat(kit("simulate", "solution", "--nodes", "8", "--crash", "node3@5s", "--for", "30s"))
                .isZero();
        String text = out.toString();
        assertThat(kit("simulate", "solution", "--nodes", "8", "--crash", "node3@5s", "--for", "30s", "--json"))
                .isZero();
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(kit("simulate", "solution", "--nodes", "8", "--crash", "node3@5s", "--for", "30s", "--csv"))
                .isZero();
        List<String> csv = out.toString().lines().toList();
        assertThat(csv).hasSize(31);
        assertThat(json.get("rounds")).hasSize(30);
        long sent = 0;
        for (int round = 0; round < 30; round++) {
            assertThat(csv.get(round + 1).split(",")[4])
                    .isEqualTo(json.get("rounds").get(round).get("sent").asString());
            sent += json.get("rounds").get(round).get("sent").asLong();
        }
        assertThat(text).containsPattern("messages sent +" + sent + " ");
        assertThat(csv.get(5)).endsWith("node3 crashed");
        assertThat(json.get("crashes").get(0).get("member").asString()).isEqualTo("node3");
    }

    @Test
    @Tag("ci")
    void aScenarioFileSaysWhatTheOptionsSay() throws IOException {
        Path file = Files.writeString(folder.resolve("storm.yaml"), """
                nodes: 10
                fanout: 3
                latency: 10..50ms
                loss: 5%
                duplicate: 1%
                crash: 3@10s
                restart: node7@20s
                partition: 0-4|5-9@15s..40s
                for: 60s
                seed: 8
                """);
        String options = String.join(" ", STORM).replace("--nodes 50", "--nodes 10");
        assertThat(kit(options.replace("0-24/25-49", "0-4/5-9").split(" "))).isZero();
        // The title quotes each option as it was written.
        String byOptions = out.toString().replace("0-4/5-9", "0-4|5-9");
        assertThat(kit("simulate", "solution", "--scenario", file.toString(), "--seed", "7"))
                .isZero();
        assertThat(out).hasToString(byOptions);
    }

    @Test
    void aMemberThatFailsTheRunIsNamed() {
        assertThat(kit("simulate", "exercise", "--nodes", "3")).isOne();
        assertThat(err.toString())
                .startsWith("kit: the run ended early, at 0.000 s: ")
                .contains("TODO", "(GossipProtocol.java:")
                .hasLineCount(1);
    }

    @Test
    void newsSpreadsByTheSettingsOfItsLab() {
        String[] asked = {"simulate", "solution:rumour", "--pull-every", "1", "--nodes", "100", "--for", "15s"};
        assertThat(kit(asked)).isZero();
        assertThat(out.toString())
                .startsWith("solution:rumour: 100 members, 15.0 s, seed 1, pull-every 1\n")
                .contains("pullEvery 1, ", "   know  messages")
                .containsPattern("\n all know after the start +[0-9.]+ s");
    }

    @Test
    void aTreeMendsWhenSwimNoticesACrash() throws IOException {
        String[] stack = {
            "simulate",
            "solution:broadcast",
            "--stack",
            "swim+broadcast",
            "--nodes",
            "8",
            "--crash",
            "node3@12s",
            "--for",
            "30s",
            "--json"
        };
        assertThat(kit(stack)).isZero();
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(json.get("statistics").findValuesAsString("id"))
                .contains("messages.ping", "messages.gossip.swim", "messages.gossip.broadcast");
        JsonNode rounds = json.get("rounds");
        assertThat(rounds.get(29).get("up").asInt()).isEqualTo(7);
        assertThat(rounds.get(29).get("informed").asInt()).isEqualTo(7);
    }

    @Test
    void aPagePlaysTheRun() throws IOException {
        Path page = folder.resolve("run.html");
        String[] run = {"simulate", "solution", "--nodes", "5", "--for", "5s", "--html", page.toString()};
        assertThat(kit(run)).isZero();
        assertThat(out.toString()).endsWith("\nwritten: " + page + "\n");
        assertThat(Files.readString(page))
                .contains("<h1><span class=\"quoted\">solution: 5 members, 5.0 s, seed 1<", "node5");
    }

    @Test
    void aTreeIsAPageToo() throws IOException {
        Path page = folder.resolve("tree.html");
        String[] run = {"simulate", "solution:broadcast", "--nodes", "5", "--for", "5s", "--html", page.toString()};
        assertThat(kit(run)).isZero();
        assertThat(Files.readString(page)).contains("solution:broadcast: 5 members, 5.0 s, seed 1", "eager peer");
    }

    @Test
    void whatASubjectPrintsIsToldApart() throws IOException {
        Path loud = Files.createDirectory(folder.resolve("loud"));
        Path source = KitFolder.find().root().resolve("grading/../mutants/trivial/swim/do-nothing/GossipProtocol.java");
        String printing = Files.readString(source)
                .replaceFirst("public List<GossipAction> tick\\(\\) \\{", "$0 System.out.println(\"hear me\");");
        Files.writeString(loud.resolve("GossipProtocol.java"), printing);
        assertThat(kit("simulate", loud.toString(), "--isolation", "none", "--nodes", "2", "--for", "2s", "--json"))
                .isZero();
        assertThat(new ObjectMapper().readTree(out.toString()).get("subject").asString())
                .isEqualTo("loud");
        assertThat(err.toString()).contains("Your program printed:\n    | hear me\n");
    }

    @Test
    void valuesOfAnOptionAreComparedOnTheSameSeeds() throws IOException {
        String[] compare = {
            "simulate", "solution", "--compare", "fanout=1,5", "--nodes", "10", "--seeds", "2", "--for", "20s", "--json"
        };
        assertThat(kit(compare)).isZero();
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(json.get("schema").asInt()).isOne();
        assertThat(json.get("key").asString()).isEqualTo("fanout");
        assertThat(json.get("rows").findValuesAsString("value")).containsExactly("1", "5");
        assertThat(json.get("rows").findValuesAsString("completeRuns")).containsExactly("2", "2");
        assertThat(kit(Arrays.copyOf(compare, compare.length - 1))).isZero();
        assertThat(out.toString()).containsPattern("^ +fanout 1 +fanout 5\n").contains("The median of 2 seeds");
    }

    @Test
    @Tag("ci")
    void aSubjectInAProcessOfItsOwnServesAllRuns() {
        String[] compare = {
            "simulate", "solution:rumour", "--isolation", "process", "--compare", "nodes=2,3", "--seeds", "3"
        };
        assertThat(kit(compare)).isZero();
        assertThat(out.toString()).containsPattern("know it in the end +100.0 % +100.0 %");
    }

    @Test
    void aRestartHidesNoStageThatWasReachedAndNobodyLearnsOfACrashOfAll() {
        String compare = "simulate solution --nodes 4 --for 12s --seeds 1 --compare fanout=2,3 --crash ";

        assertThat(kit((compare + "node3@3s --restart node3@8s").split(" "))).isZero();
        assertThat(out.toString()).containsPattern("first suspected +\\d").containsPattern("dead to all +restarted");

        assertThat(kit((compare + "4@3s").split(" "))).isZero();
        assertThat(out.toString()).containsPattern("dead to all +not yet");
    }

    @Test
    void aComparisonRemovesTheRunsOfALongerOne(@TempDir Path folder) {
        for (String seeds : List.of("2", "1")) {
            String page = folder.resolve("c.html").toString();
            assertThat(kit(
                            "simulate",
                            "solution:rumour",
                            "--compare",
                            "nodes=2,3",
                            "--for",
                            "2s",
                            "--seeds",
                            seeds,
                            "--html",
                            page))
                    .isZero();
        }

        assertThat(folder.resolve("c-runs/run-2.html")).exists();
        assertThat(folder.resolve("c-runs/run-3.html")).doesNotExist();
    }

    @Test
    void aSubjectThatFailsIsNotCompared() {
        assertThat(kit("simulate", "exercise", "--compare", "nodes=5,6", "--seeds", "1"))
                .isOne();
        assertThat(err.toString())
                .startsWith("kit: exercise, nodes=5, seed 1: the run ended early, at 0.000 s: ")
                .contains("TODO")
                .hasLineCount(1);
    }

    @Test
    @Tag("weekly")
    void claimsAreMeasuredOnTheReferencesOrOnTheSubjectOfALab() throws IOException {
        int all = claims("simulate", "--claims", "--seeds", "1", "--json").size();
        int some = claims("simulate", "solution:rumour", "--claims", "--seeds", "1", "--json")
                .size();
        assertThat(some).isBetween(10, all - 5);
    }

    private JsonNode claims(String... arguments) throws IOException {
        assertThat(kit(arguments)).isZero();
        JsonNode claims = new ObjectMapper().readTree(out.toString()).get("claims");
        assertThat(claims.get(0).get("verdict").asString()).isNotBlank();
        return claims;
    }

    @Test
    void misuseIsOneLineAndStatusTwo() {
        assertMisuse("kit: --loss: '5' is not a percentage, such as 5% or 0.05", "--loss", "5");
        assertMisuse("kit: --crash: there is no node51 in 'node51'", "--crash", "node51@3s");
        assertMisuse("kit: choose either --json or --csv", "--json", "--csv");
        assertMisuse("kit: choose either --compare or --claims", "--compare", "loss=1%", "--claims");
        assertMisuse("kit: solution is named twice", "solution", "solution");
        assertMisuse("kit: only subjects of one lab can be compared", "solution:rumour", "solution:swim");
        assertMisuse("kit: choose either several subjects or --csv", "solution:swim", "swim", "--csv");
        assertMisuse("kit: --write goes with --claims", "--write");
        assertMisuse("kit: --seeds goes with --compare, several subjects, or --claims", "--seeds", "3");
        assertMisuse("kit: --seeds must be at least 1: 0", "--compare", "loss=1%", "--seeds", "0");
        assertMisuse(
                "kit: --compare: name an option that can be given once, and its values, such as", "--compare", "loss");
        assertMisuse("kit: --compare: name an option that can be given once", "--compare", "crash=1@2s,2@2s");
        assertMisuse("kit: --compare: loss: '5' is not a percentage", "--compare", "loss=1%,5");
        assertMisuse("kit: --write: the page tells the claims about all labs", "--claims", "--write");
        assertMisuse("kit: cannot read the scenario nowhere.yaml", "--scenario", "nowhere.yaml");
        assertMisuse(
                "kit: --cool-after: the members of this lab have no such setting; it is for the lab rumour",
                "--cool-after",
                "2");
        assertMisuse("kit: --stack: name two labs, such as swim+broadcast, and not swim", "--stack", "swim");
        assertMisuse(
                "kit: --stack: rumour does not go over swim; choose from swim+broadcast", "--stack", "swim+rumour");
        assertMisuse("kit: too much for a page: 1001 members", "--nodes", "1001", "--html", "page.html");
        assertMisuse("kit: --nodes: 5001 members are too many", "--nodes", "5001");
    }

    @Test
    void aHugeLimitOfClaimsIsOnlyANumber() {
        assertThat(kit("simulate", "solution", "--nodes", "3", "--for", "3s", "--max-piggyback", "999999999"))
                .isZero();
        assertThat(out.toString()).contains("at most 999999999 claims");
    }

    private void assertMisuse(String expected, String... options) {
        String[] arguments = new String[options.length + 2];
        arguments[0] = "simulate";
        arguments[1] = "solution";
        System.arraycopy(options, 0, arguments, 2, options.length);
        assertThat(kit(arguments)).isEqualTo(2);
        assertThat(err.toString()).startsWith(expected).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int kit(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }
}
