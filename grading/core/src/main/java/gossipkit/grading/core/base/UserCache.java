package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Finds the kit's folder in the user's cache directory. The launcher {@code grading/kit} follows the same rules. */
public final class UserCache {

    private UserCache() {}

    /** The folder need not exist. */
    public static Path folder() {
        return folder(System.getenv(), System.getProperty("os.name"));
    }

    /** Creates and returns the folder, or a temporary folder if it cannot be written. */
    public static Path writable(Path cache) {
        try {
            return Files.isWritable(Files.createDirectories(cache)) ? cache : TemporaryFolder.untilExit("cache");
        } catch (IOException noHome) {
            return TemporaryFolder.untilExit("cache");
        }
    }

    static Path folder(Map<String, String> environment, String system) {
        Path chosen = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        return (chosen.isAbsolute() ? chosen : usualFolder(environment, system)).resolve("gossip-kit");
    }

    private static Path usualFolder(Map<String, String> environment, String system) {
        if (system.startsWith("Windows") && environment.containsKey("LOCALAPPDATA")) {
            return Path.of(environment.get("LOCALAPPDATA"));
        }
        Path home = Path.of(environment.getOrDefault("HOME", ""));
        return (home.isAbsolute() ? home : Path.of(System.getProperty("user.home")))
                .resolve(system.startsWith("Mac") ? "Library/Caches" : ".cache");
    }
}
