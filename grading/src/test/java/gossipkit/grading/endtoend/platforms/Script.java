package gossipkit.grading.endtoend.platforms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A script that has been run on a machine with nobody's settings.
 *
 * @param status its exit status
 * @param lines what it said
 */
record Script(int status, List<String> lines) {

    private static final Path BUBBLEWRAP = Path.of("/usr/bin/bwrap");

    /** In that folder, which is home too. */
    static Script run(Path folder, List<String> command, Map<String, String> environment) throws Exception {
        Path said = folder.resolve("said.txt");
        ProcessBuilder process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        process.environment().keySet().retainAll(List.of("PATH"));
        process.environment().put("HOME", folder.toString());
        process.environment().putAll(environment);
        int status = process.start().waitFor();
        return new Script(status, Files.readAllLines(said));
    }

    /**
     * The words before a command by which it has no network, the rights of root in a container, which may mount
     * nothing, and of all files only the system's and that folder, under another name. Where that cannot be had, there
     * are none.
     */
    static List<String> inAContainer(Path folder, String seenAs) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(BUBBLEWRAP.toString()));
        words.addAll(List.of("--unshare-net", "--unshare-pid", "--unshare-ipc", "--die-with-parent"));
        words.addAll(List.of("--cap-drop", "ALL"));
        for (String right :
                List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "KILL", "SETGID", "SETUID", "SETPCAP", "SYS_CHROOT")) {
            words.addAll(List.of("--cap-add", "CAP_" + right));
        }
        for (String system : List.of("/usr", "/bin", "/lib", "/lib64", "/etc", System.getProperty("java.home"))) {
            words.addAll(List.of("--ro-bind-try", system, system));
        }
        words.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp", "--tmpfs", "/run"));
        words.addAll(List.of("--bind", folder.toString(), seenAs));
        List<String> harmless = new ArrayList<>(words);
        harmless.add("true");
        boolean possible = "root".equals(System.getProperty("user.name"))
                && Files.isExecutable(BUBBLEWRAP)
                && new ProcessBuilder(harmless).start().waitFor() == 0;
        return possible ? words : List.of();
    }
}
