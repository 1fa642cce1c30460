package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The folder in which {@code play.sh} has recorded one step. */
record PlayedStep(Path folder) {

    /** Cached grades are named by checksums, and no user reads them. */
    private static final Pattern INTERNAL = Pattern.compile(".*/kept/.*");

    String read(String name) {
        return TextFile.read(folder.resolve(name)).strip();
    }

    /** A newer kit may add files and fields, and may change its sentences. */
    List<String> changesTo(PlayedStep newer) throws IOException {
        List<String> changes = changes("", values(), newer.values());
        Map<String, Map<String, String>> newFiles = newer.files();
        files().forEach((name, facts) -> {
            if (newFiles.containsKey(name)) {
                changes.addAll(changes(name + " ", facts, newFiles.get(name)));
            } else {
                changes.add(name + ": present -> missing");
            }
        });
        return changes;
    }

    private static List<String> changes(String prefix, Map<String, String> older, Map<String, String> newer) {
        List<String> changes = new ArrayList<>();
        older.forEach((name, before) -> {
            String after = newer.getOrDefault(name, "missing");
            if (!before.equals(after)) {
                changes.add(prefix + name + ": " + before + " -> " + after);
            }
        });
        return changes;
    }

    private Map<String, String> values() throws IOException {
        Map<String, String> values = new TreeMap<>(Map.of("exit code", read("exit")));
        for (String name : CodeSources.filesIn(folder.resolve("notes")).keySet()) {
            values.put(name, read("notes/" + name));
        }
        return values;
    }

    private Map<String, Map<String, String>> files() throws IOException {
        Map<String, Map<String, String>> files = new TreeMap<>();
        for (Map.Entry<String, Path> file :
                CodeSources.filesIn(folder.resolve("files")).entrySet()) {
            if (!INTERNAL.matcher(file.getKey()).matches()) {
                files.put(file.getKey(), FileFacts.of(file.getValue()));
            }
        }
        if (read("stdout").startsWith("{")) {
            files.put("stdout", FileFacts.ofJson(read("stdout")));
        }
        return files;
    }
}
