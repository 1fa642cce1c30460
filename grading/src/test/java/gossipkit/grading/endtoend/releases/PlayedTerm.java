package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one kit did in the scripted term.
 *
 * @param steps by name
 * @param commands the arguments of each call of the kit
 */
record PlayedTerm(Map<String, PlayedStep> steps, List<String> commands) {

    static final Path SCRIPT = Checkout.path("grading/src/test/resources/term");

    /** Plays each chapter, unless the same zip has played the same script on this JDK before. */
    static PlayedTerm play(KitZip zip, Path scratch) throws Exception {
        Path kit = zip.unpack(scratch);
        Path records = Files.createDirectories(KitZip.CACHE.resolve(zip.version()));
        PlayedTerm term = new PlayedTerm(new TreeMap<>(), new ArrayList<>());
        for (Path chapter : CodeSources.filesIn(SCRIPT.resolve("chapters")).values()) {
            Path record = records.resolve(chapter.getFileName() + "-" + cacheKey(zip, chapter));
            if (!Files.exists(record)) {
                Path unfinished = Files.createTempDirectory(records, "unfinished");
                ProcessBuilder bash = new ProcessBuilder(
                        "bash", SCRIPT.resolve("play.sh").toString(), chapter.toString(), unfinished.toString());
                bash.directory(Files.createTempDirectory(scratch, "chapter").toFile());
                bash.environment().clear();
                bash.environment().put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
                bash.environment().put("KIT", kit.toString());
                LoggedProcess.run(bash);
                Files.move(unfinished, record);
            }
            term.addChapter(record);
        }
        return term;
    }

    /** What a user of this term's kit would find changed or missing after an upgrade to the other one. */
    List<Difference> differencesTo(PlayedTerm newer) throws IOException {
        List<Difference> differences = new ArrayList<>();
        for (String step : steps.keySet()) {
            for (String change : steps.get(step).changesTo(newer.steps.get(step))) {
                differences.add(new Difference(step, change));
            }
        }
        return differences;
    }

    private void addChapter(Path record) throws IOException {
        commands.addAll(Files.readAllLines(record.resolve("commands")));
        try (Stream<Path> folders = Files.list(record.resolve("steps"))) {
            for (Path folder : folders.toList()) {
                String name = folder.getFileName().toString();
                assertThat(steps).as("the steps of other chapters").doesNotContainKey(name);
                steps.put(name, new PlayedStep(folder));
            }
        }
    }

    private static String cacheKey(KitZip zip, Path chapter) throws Exception {
        List<Path> files = new ArrayList<>(List.of(zip.file(), SCRIPT.resolve("play.sh"), chapter));
        files.addAll(CodeSources.filesIn(SCRIPT.resolve("inputs")).values());
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(Runtime.version().toString().getBytes(StandardCharsets.UTF_8));
        for (Path file : files) {
            digest.update(file.toString().getBytes(StandardCharsets.UTF_8));
            digest.update(Files.readAllBytes(file));
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }
}
