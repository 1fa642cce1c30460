package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command in processes of its own, which are killed or run at the same time. */
@Tag("weekly")
class InterruptedCollectTest {

    private static final int LEARNERS = 24;

    @TempDir
    private Path home;

    private CollectDesk desk;
    private final Map<String, Origin> origins = new TreeMap<>();

    @BeforeEach
    void open() throws IOException {
        desk = new CollectDesk(home);
        for (int number = 0; number < LEARNERS; number++) {
            origins.put("s" + number, desk.origin("s" + number));
        }
        Files.writeString(home.resolve("roster.csv"), "Login\n" + String.join("\n", origins.keySet()));
    }

    private Process start() throws IOException {
        List<String> command = ThisJava.command();
        command.addAll(
                List.of("-Djava.io.tmpdir=" + home, "-cp", System.getProperty("java.class.path"), Kit.class.getName()));
        command.addAll(List.of("collect", "clones", "--roster", "roster.csv", "--from", desk.from));
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private void pushToAll(String content) throws IOException {
        for (Map.Entry<String, Origin> origin : origins.entrySet()) {
            origin.getValue().push(content + origin.getKey());
        }
    }

    private long looks() {
        return desk.folder().names().stream()
                .mapToLong(name -> desk.record(name).looks().size())
                .sum();
    }

    @Test
    void eachKillLeavesWholeRecordsAndTheNextRunCompletesThem() throws Exception {
        for (int round = 0; round < 6; round++) {
            pushToAll("round " + round);
            long enough = looks() + 1 + 3L * round;
            Process collect = start();
            // Reads the records all the time, as a batch may.
            while (collect.isAlive() && looks() < enough) {
                Thread.onSpinWait();
            }
            // In every other round, git outlives the kit.
            List<ProcessHandle> children =
                    round % 2 == 0 ? collect.descendants().toList() : List.of();
            collect.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }

        assertSucceeds(start());

        for (String name : origins.keySet()) {
            desk.git(name, "fsck", "--full");
            assertThat(desk.git(name, "rev-list", "--all").lines())
                    .hasSize(6)
                    .containsAll(desk.record(name).looks().stream()
                            .flatMap(Look::tips)
                            .toList());
        }
    }

    @Test
    void aSecondRunWaitsAndThenTakesItsOwnLook() throws Exception {
        pushToAll("one");
        Path file = Files.createDirectories(desk.clones().resolve(".collected")).resolve("lock");
        List<Process> runs;
        try (FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            runs = List.of(start(), start());
            assertThat(runs)
                    .allMatch(run ->
                            run.inputReader().lines().anyMatch(line -> line.contains("waiting for another collect")));
        }

        assertThat(assertSucceeds(runs.getFirst()) + assertSucceeds(runs.getLast()))
                .contains(LEARNERS + " new", LEARNERS + " unchanged");
    }

    private static String assertSucceeds(Process collect) throws IOException, InterruptedException {
        String output = collect.inputReader().readAllAsString();
        assertThat(collect.waitFor()).as(output).isZero();
        return output;
    }
}
