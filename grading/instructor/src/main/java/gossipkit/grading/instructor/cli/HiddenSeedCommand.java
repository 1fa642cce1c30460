package gossipkit.grading.instructor.cli;

import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code kit hidden-seed}. */
@Command(
        name = "hidden-seed",
        description = {
            "Print a new secret for --hidden-seed.",
            "Save it in a file that only you can read:",
            "(umask 077; grading/kit hidden-seed > seed.txt)"
        })
final class HiddenSeedCommand implements Runnable {

    private static final int BYTES = 16;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        PrintWriter screen = spec.commandLine().getOut();
        screen.println(HexFormat.of().formatHex(random));
        screen.flush();
    }
}
