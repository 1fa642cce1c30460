package gossipkit.grading.cli;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.submission.Ungradable;
import picocli.CommandLine.Model.CommandSpec;

/** What a command says that needs a subject and cannot have it. */
public final class NotLoaded {

    private NotLoaded() {}

    /** Says why, and returns the exit status. */
    public static ExitStatus tell(CommandSpec spec, Ungradable why) {
        spec.commandLine()
                .getErr()
                .println("kit: " + Harmless.block(why.reason().strip()));
        return ExitStatus.of(why.verdict(), false);
    }
}
