package gossipkit.grading.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioFileTest {

    private static final SwimSimulation LAB = new SwimSimulation();

    private static final String STORM = """
            # A bad day.
            nodes: 20
            loss: 5%
            for: 40s
            crash:
              - 2@5s
              - node3,node4@6s
            restart: node4@12s
            pause: node5@8s..12s
            partition: [0-9|10-19@20s..30s]
            """;

    @TempDir
    private Path folder;

    @Test
    void saysWhatTheOptionsSay() throws IOException {
        List<Said> options = List.of(
                said(ScenarioKey.PARTITION, "node1-node10|node11-node20@20s..30s"),
                said(ScenarioKey.NODES, "20"),
                said(ScenarioKey.CRASH, "2@5s"),
                said(ScenarioKey.CRASH, "node3,node4@6s"),
                said(ScenarioKey.FOR, "40s"),
                said(ScenarioKey.PAUSE, "node5@8s..12s"),
                said(ScenarioKey.LOSS, "0.05"),
                said(ScenarioKey.RESTART, "node4@12s"));
        Scenario byOptions = Scenario.of(LAB, options);
        Scenario byFile = Scenario.of(LAB, ScenarioFile.read(file(STORM)));
        assertThat(byFile.settings()).isEqualTo(byOptions.settings());
        assertThat(byFile.length()).isEqualTo(byOptions.length());
        assertThat(byFile.faults().subList(0, 4)).isEqualTo(byOptions.faults().subList(0, 4));
        assertThat(sides(byFile)).isEqualTo(sides(byOptions));
    }

    private static List<?> sides(Scenario scenario) {
        return scenario.faults().get(4).who().stream().map(Chosen::numbers).toList();
    }

    @Test
    void whatIsSaidLaterHolds() throws IOException {
        List<Said> both = new ArrayList<>(ScenarioFile.read(file(STORM)));
        both.add(said(ScenarioKey.LOSS, "20%"));
        assertThat(Scenario.of(LAB, both).settings().loss()).isEqualTo(0.2);
    }

    @Test
    void anEmptyFileSaysNothing() throws IOException {
        assertThat(ScenarioFile.read(file("# nothing\n"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            value = {
                "lossy: 3 / unknown key 'lossy'; choose from nodes, seed,",
                "loss: 120% / loss: '120%' is not a percentage",
                "crash: [3@1s, node99@3s] / crash: there is no node99 in 'node99'",
                "crash: 3@99s / crash: it ends at 99s, but the run lasts 60s (for)",
                "crash: 51@3s / crash: 51 of 50 members are too many",
                "crash: 0@3s / crash: '0' is too few",
                "crash: node3 / crash: 'node3' has no time",
                "nodes: [3] / nodes has to be N",
                "nodes: / nodes has to be N",
                "nodes: 0 / nodes: 0 is too few: at least 1",
                "nodes: 5001 / nodes: 5001 members are too many: at most 5000",
                "nodes: 98765432101 / nodes: 98765432101 members are too many: at most 5000",
                "fanout: 98765432101 / fanout: '98765432101' is too large: at most 999999999",
                "fanout: -2 / fanout: '-2' must not be negative",
                "seed: 99999999999999999999 / seed: '99999999999999999999' is not a whole number from -9",
                "for: 99999h / for: the run is too long: at most 10000h",
                "for: 98765432101ms / for: '98765432101ms' is too long: at most 999999999ms",
                "latency: 1..48h / latency: '1..48h' is too long: at most 24h",
                "crash: node1-node999999999@1s / crash: there is no node51",
                "partition: 0-3|3-9@1s..2s / partition: '0-3|3-9@1s..2s' has node4 on two sides",
                "partition: 0-3@5s / partition: '0-3@5s' has no end time",
                "pause: node1@5s..5s / pause: 'node1@5s..5s' lasts no time",
                "probe-timeout: 3s / probe-timeout: probeTimeout must be below probeInterval: 3s >= 1s",
                "for: 0s / for: the run must be longer than 0s",
                "- a / a scenario has lines such as 'nodes: 50'",
                "loss: {a: b} / loss has to be SHARE",
            })
    void aMistakeIsToldWithItsLine(String line, String expected) throws IOException {
        Path file = file("# one\n# two\n" + line + "\n");
        assertThatThrownBy(() -> Scenario.of(LAB, ScenarioFile.read(file)))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith("scenario.yaml, line 3: " + expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            quoteCharacter = '`',
            value = {
                "seed:7~for: 9s / 1: not YAML: put a space after the colon",
                "seed:7 / 1: not YAML: put a space after the colon",
                "# a day~~seed:7~# long~for: 9s / 3: not YAML: put a space after the colon",
                "seed:7~nodes:4~for: 9s / 1: not YAML: put a space after the colon",
                "nodes: 4~seed:7~~for: 9s / 2: not YAML: put a space after the colon",
                "nodes: 4~seed:7 / 2: not YAML: put a space after the colon",
                "seed:\u00a07~for: 9s / 1: not YAML: put a space after the colon",
                "seed = 7~for: 9s / 1: not YAML: put a colon and a space",
                "nodes: 4~seed 7~for: 9s / 2: not YAML: put a colon and a space",
                "nodes: 4~loss: \"5%~for: 9s~ / 2: not YAML: the quotation mark is not closed",
                "crash: [1@1s, 1@2s~for: 9s~ / 1: not YAML: the bracket is not closed",
                "crash:~\t- 1@1s / 2: not YAML: indent with spaces",
                "crash:~  -1@1s~  -1@2s / 2: put a space after the dash",
                "crash:~-1@1s~for: 9s / 2: not YAML: put a space after the dash",
                "nodes: 4~  seed: 7 / 2: not YAML: mapping values are not allowed here: check the indentation",
                "nodes: 4~  seed:7 / 2: this line goes on with the value of nodes",
                "nodes: 4 seed: 7 / 1: not YAML: write one key in each line",
                "nodes: 4~---~seed: 7 / 2: not YAML: delete this line",
                "nodes: 4~seed: \b7 / 2: not YAML: delete the invisible character U+0008",
                "nodes: 4~crash: 0\u20131@1s / 2, column 9: replace the character U+2013 (EN DASH)",
            })
    void aTypoIsToldWithItsOwnLineAndItsMend(String lines, String expected) throws IOException {
        Path file = file(lines.replace('~', '\n'));

        assertThatThrownBy(() -> ScenarioFile.read(file))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith("scenario.yaml, line " + expected);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,\ufeff", "UTF-16LE,\ufeff", "windows-1252,''"})
    void aFileIsReadAsEditorsSaveIt(String encoding, String mark) throws IOException {
        Path file = Files.write(folder.resolve("saved.yaml"), (mark + "# Stürme\r\nnodes: 4\r\n").getBytes(encoding));

        assertThat(Scenario.of(LAB, ScenarioFile.read(file)).settings().members())
                .isEqualTo(4);
    }

    @Test
    void settingsThatLimitEachOtherAreJudgedTogether() throws IOException {
        Path file = file("probe-interval: 200ms\nprobe-timeout: 100ms\n");

        assertThat(Scenario.of(LAB, ScenarioFile.read(file)).round()).hasMillis(200);
    }

    @Test
    void aFileThatIsTooLargeOrTooDeepIsRefused() throws IOException {
        assertThatThrownBy(() -> ScenarioFile.read(file("#".repeat(3_000_001))))
                .hasMessageContaining("larger than 3 MB");
        assertThatThrownBy(() -> ScenarioFile.read(file("- ".repeat(100_000))))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("nested too deeply");
    }

    @Test
    void whatIsSaidTwiceIsAMistake() throws IOException {
        Path file = file("loss: 5%\nfanout: 3\nloss: 6%\n");
        assertThatThrownBy(() -> ScenarioFile.read(file)).hasMessage("scenario.yaml, line 3: loss appears twice");
    }

    @Test
    void whatIsNoYamlIsToldWithItsLine() throws IOException {
        Path file = file("nodes: 3\n\"a: b\n");
        assertThatThrownBy(() -> ScenarioFile.read(file))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith("scenario.yaml, line ")
                .hasMessageContaining("not YAML");
    }

    @Test
    void whatCannotBeReadIsSaid() throws IOException {
        assertThatThrownBy(() -> ScenarioFile.read(folder)).hasMessageStartingWith("cannot read the scenario");
        Path binary = Files.write(folder.resolve("binary"), new byte[] {(byte) 0xC3, 0x28});
        assertThatThrownBy(() -> ScenarioFile.read(binary)).hasMessageContaining("text file in UTF-8");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("scenario.yaml"), text);
    }

    private static Said said(Key key, String value) {
        return new Said(key, value, "--" + key.word());
    }
}
