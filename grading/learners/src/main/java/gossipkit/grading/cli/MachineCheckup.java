package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.sandbox.DockerContainer;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The report of {@code kit doctor}: which tools for the kit this machine has, and how to get the missing ones. */
final class MachineCheckup {

    private static final boolean LINUX = OperatingSystem.LINUX.isCurrent();
    /** The packages that the strongest sandbox is made of. */
    private static final Set<String> SANDBOX_PACKAGES = Set.of("bubblewrap", "util-linux");

    private final SearchPath path;
    private final List<String> rows = new ArrayList<>();
    private final SortedSet<String> missingPackages = new TreeSet<>();
    private final List<String> advice = new ArrayList<>();
    private boolean ready = true;

    /** @param box the best sandbox that works on the machine */
    MachineCheckup(KitFolder kit, SearchPath path, Box box) {
        this.path = path;
        boolean checkout = !kit.isInstalled() && !kit.isLearners();
        String kind = checkout ? "a checkout" : kit.isInstalled() ? "the unpacked zip" : "a handout";
        rows.add("Gossip Kit " + KitVersion.text() + ", " + kind + " in " + kit.root());
        rows.add("");
        checkJava();
        // Learners grade only their own code, so they need no sandbox.
        addRow("sandbox", box.hidesFiles(), !kit.isLearners(), describe(box));
        if (!DockerContainer.isInside()) {
            checkPrograms(kit, checkout);
        }
        boolean writable = kit.canWriteCache();
        addRow("cache", writable, false, kit.cache() + (writable ? "" : " cannot be written"));
        if (!writable && kit.isInstalled()) {
            advice.add("For a cache: set XDG_CACHE_HOME to a folder of your own");
        }
        if (missingPackages.stream().noneMatch(SANDBOX_PACKAGES::contains)) {
            box.stronger().ifPresent(how -> advice.add("For a stronger sandbox: " + how));
        }
        if (!box.hidesFiles()) {
            advice.addAll(DockerContainer.instructions(kit));
        }
    }

    boolean isReady() {
        return ready;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(rows);
        lines.add("");
        lines.add(ready ? "The kit has all that it needs." : "The kit needs what is marked MISSING.");
        if (!missingPackages.isEmpty()) {
            lines.add(path.installCommand(List.copyOf(missingPackages))
                    .map(command -> "To install what is missing" + (LINUX ? ", as root: " : ": ") + command)
                    .orElse("To install: " + String.join(", ", missingPackages)));
        }
        lines.addAll(advice);
        return lines;
    }

    private void checkPrograms(KitFolder kit, boolean checkout) {
        if (!Files.exists(kit.root().resolve("mvnw"))) {
            checkMaven(checkout);
        } else if (!OperatingSystem.WINDOWS.isCurrent()) {
            checkProgram("unzip", "unzip", "lets ./mvnw unpack Maven");
        }
        checkProgram("git", "git", kit.isLearners() ? "fetches updates" : "commits and updates handouts");
        if (LINUX) {
            checkProgram("bwrap", "bubblewrap", "makes the strongest sandbox");
            checkProgram("prlimit", "util-linux", "sets the limits in the sandbox");
            checkProgram("taskset", "util-linux", "speeds up grading in the sandbox");
        }
    }

    private void checkMaven(boolean checkout) {
        if (!addProgramRow("mvn", checkout, checkout ? "builds the kit" : "builds a lab's own Maven project")) {
            advice.add("For mvn: " + SearchPath.INSTALL_MAVEN);
        }
    }

    private void checkJava() {
        boolean compiler = ModuleLayer.boot().findModule("jdk.compiler").isPresent();
        String jdk = Runtime.version() + " in " + ThisJava.home();
        addRow("JDK", compiler, true, jdk + (compiler ? "" : " has no compiler"));
        if (!compiler) {
            advice.add("For a compiler: " + SearchPath.INSTALL_JDK);
        }
    }

    private static String describe(Box box) {
        return box.hidesFiles()
                ? box.level() + ": no access to " + box.keepsFrom()
                : "none works here, so a submission could read your files";
    }

    private void checkProgram(String program, String systemPackage, String purpose) {
        if (!addProgramRow(program, false, purpose)) {
            missingPackages.add(systemPackage);
        }
    }

    /** Returns whether the program is there. */
    private boolean addProgramRow(String program, boolean needed, String purpose) {
        Optional<Path> found = path.find(program);
        addRow(
                program,
                found.isPresent(),
                needed,
                purpose + found.map(file -> " (" + file + ")").orElse(""));
        return found.isPresent();
    }

    private void addRow(String name, boolean present, boolean needed, String text) {
        String state = present ? "ok" : needed ? "MISSING" : "missing, optional";
        rows.add("  %-8s %-17s %s".formatted(name, state, text));
        ready &= present || !needed;
    }
}
