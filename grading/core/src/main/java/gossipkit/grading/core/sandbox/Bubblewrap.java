package gossipkit.grading.core.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program {@code bwrap}, which makes the strongest box, and needs no root for it. */
final class Bubblewrap {

    private static final List<String> INSTALLERS = List.of(
            "apt-get install bubblewrap",
            "dnf install bubblewrap",
            "zypper install bubblewrap",
            "pacman -S bubblewrap",
            "apk add bubblewrap");

    /** Ubuntu forbids with it what bubblewrap does first. */
    private static final String APPARMOR = "kernel.apparmor_restrict_unprivileged_userns";

    private Bubblewrap() {}

    /** What to do on a machine where it does not work: a command, if there is one. */
    static String howToGet() {
        if (!Files.isDirectory(Path.of("/proc/self"))) {
            return "run the kit on Linux, which may be in Docker or WSL";
        }
        if (!isInstalled("bwrap")) {
            return INSTALLERS.stream()
                    .filter(command -> isInstalled(command.split(" ")[0]))
                    .findFirst()
                    .orElse("install bubblewrap");
        }
        if (Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"))) {
            return "start this container with docker run --cap-add SYS_ADMIN";
        }
        return isForbiddenByAppArmor()
                ? "sysctl -w " + APPARMOR + "=0, which allows bubblewrap"
                : "allow user namespaces, which bubblewrap needs";
    }

    private static boolean isInstalled(String program) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of(path.split(Pattern.quote(File.pathSeparator)))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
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
