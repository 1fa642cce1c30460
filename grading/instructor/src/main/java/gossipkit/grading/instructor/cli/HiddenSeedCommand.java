package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OwnerOnlyPermissions;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kit hidden-seed}. */
@Command(
        name = "hidden-seed",
        description = "Create a hidden seed, for grading with runs that learners cannot predict.")
final class HiddenSeedCommand extends Subcommand {

    private static final int BYTES = 16;

    @Option(names = "--out", paramLabel = "FILE", description = "Do not print it: write it into a new, private file.")
    private Path out;

    @Override
    protected ExitStatus execute() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        if (out == null) {
            terminal.println(secret);
        } else {
            write(secret);
            terminal.println("written: " + out);
        }
        return ExitStatus.OK;
    }

    private void write(String secret) {
        HandoutGuard.requireOutside(out);
        try {
            Files.writeString(Files.createFile(out, OwnerOnlyPermissions.file()), secret + "\n");
        } catch (FileAlreadyExistsException e) {
            throw new UsageError(
                    out + " exists already. Grades may depend on its hidden seed: keep it, or name another file", e);
        } catch (IOException e) {
            throw new UsageError("cannot write " + out + ": " + FileErrors.reason(e), e);
        }
    }
}
