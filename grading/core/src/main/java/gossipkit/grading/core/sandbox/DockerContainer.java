package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.submission.KitFolder;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Detects and explains the kit's Docker container, which is for machines that have no sandbox. */
public final class DockerContainer {

    private DockerContainer() {}

    /** Lines on how to build and use the container; none for a learner's kit, which has no {@code Dockerfile}. */
    public static List<String> instructions(KitFolder kit) {
        if (kit.isLearners()) {
            return List.of();
        }
        if (isInside()) {
            return List.of("Start this container without --user and --cap-drop: its sandbox needs root.");
        }
        String unpacked = kit.isInstalled() ? kit.root().toString() : "gossip-kit-" + KitVersion.text();
        return List.of(
                "Or grade in Docker, from the folder that has your submissions"
                        + (kit.isInstalled()
                                ? ":"
                                : ". First unpack the zip there that mvn package writes to grading/target:"),
                "  docker build -t gossip-kit " + KitCommand.ON_TERMINAL.shell().word(unpacked),
                "  docker run --rm --network none -v .:/work gossip-kit batch submissions");
    }

    public static boolean isInside() {
        return Files.exists(Path.of("/usr/local/bin/gossip-kit-entry"));
    }

    /** Whether this process runs in the container, and has no address but loopback. */
    static boolean isOffline() {
        try {
            return isInside()
                    && NetworkInterface.networkInterfaces()
                            .flatMap(NetworkInterface::inetAddresses)
                            .allMatch(InetAddress::isLoopbackAddress);
        } catch (SocketException unknown) {
            return false;
        }
    }
}
