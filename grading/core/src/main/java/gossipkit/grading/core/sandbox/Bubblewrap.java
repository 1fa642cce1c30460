package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The program {@code bwrap}, which makes the strongest box, and needs no root for it. */
final class Bubblewrap {

    /** Ubuntu forbids with it what bubblewrap does first. */
    private static final String APPARMOR = "kernel.apparmor_restrict_unprivileged_userns";

    private Bubblewrap() {}

    /** What to do on a machine where it does not work: a command, if there is one. */
    static String howToGet() {
        if (!OperatingSystem.LINUX.isCurrent()) {
            return "run the kit on Linux or in WSL";
        }
        SearchPath path = SearchPath.ofThisProcess();
        if (!path.has("bwrap")) {
            return path.installCommand(List.of("bubblewrap")).orElse("install bubblewrap");
        }
        if (Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"))) {
            return "start this container with docker run --cap-add SYS_ADMIN";
        }
        return isForbiddenByAppArmor()
                ? "sysctl -w " + APPARMOR + "=0, which allows bubblewrap"
                : "allow user namespaces, which bubblewrap needs";
    }

    private static boolean isForbiddenByAppArmor() {
        try {
            return Files.readString(Path.of("/proc/sys", APPARMOR.replace('.', '/')))
                    .startsWith("1");
        } catch (IOException noAppArmor) {
            return false;
        }
    }
}
