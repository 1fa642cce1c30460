package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.output.AnimationPage;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFile;
import gossipkit.grading.core.output.RecordedFolder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the page of a comparison, and the page of each run into a folder beside it. Together they may be too large for
 * one file or for the memory, so the runs wait in a temporary folder until all have ended.
 */
public final class ComparisonPages implements AutoCloseable {

    private final RecordedFile page;
    private final RecordedFolder runs;
    private final TemporaryFolder waiting;
    private final Map<ClusterRun, String> names = new IdentityHashMap<>();

    /** @param file such as {@code compare.html}, whose runs go into {@code compare-runs} */
    public ComparisonPages(Path file, Backups backups) {
        page = new RecordedFile(file, backups);
        String name = file.getFileName().toString().replaceFirst("(?i)\\.html?$", "");
        runs = new RecordedFolder(file.resolveSibling(name + "-runs"), backups);
        waiting = TemporaryFolder.create("runs");
    }

    /** Runs to the end, and keeps the page of that run. */
    public ClusterRun play(ClusterRunner<?> runner) {
        Recording<?> recording = runner.startRecording();
        ClusterRun run = runner.run(_ -> {});
        String name = nameOf(names.size() + 1);
        OutputFolder.writeFile(waiting.path().resolve(name), AnimationPage.of(run, recording));
        names.put(run, name);
        return run;
    }

    /** Returns what was written, for a message. */
    public String write(ComparisonTable table) {
        List<String> all = names.values().stream().sorted().toList();
        runs.requireFree(all);
        for (String name : all) {
            runs.write(
                    name,
                    target -> Files.copy(waiting.path().resolve(name), target, StandardCopyOption.REPLACE_EXISTING));
        }
        // An earlier comparison may have had more runs.
        for (int number = all.size() + 1; runs.hasOwn(nameOf(number)); number++) {
            runs.delete(nameOf(number));
        }
        String folder = URLEncoder.encode(runs.path().getFileName().toString(), StandardCharsets.UTF_8)
                .replace("+", "%20");
        page.write(ComparisonPage.of(table, run -> folder + "/" + names.get(run)));
        return page + ", with its runs in " + runs.path();
    }

    private static String nameOf(int number) {
        return "run-" + number + ".html";
    }

    @Override
    public void close() {
        waiting.close();
    }
}
