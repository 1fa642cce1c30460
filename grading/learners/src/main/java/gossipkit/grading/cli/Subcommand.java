package gossipkit.grading.cli;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base class of the kit's commands. picocli fills in the options of the subclass, and then calls it. */
public abstract class Subcommand implements Callable<Integer> {

    protected Equipment equipment;
    protected CommandSpec spec;
    protected Terminal terminal;

    @Spec
    private void setSpec(CommandSpec commandSpec) {
        spec = commandSpec;
        terminal = new Terminal(commandSpec);
    }

    /** Injects the command's dependencies, before it is called. */
    final Subcommand using(Equipment kitEquipment) {
        equipment = kitEquipment;
        return this;
    }

    /** @throws Ungradable if the command needs a subject that cannot be loaded; the user is told why */
    protected abstract ExitStatus execute() throws Ungradable, IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            return execute().code();
        } catch (Ungradable why) {
            terminal.notice(Harmless.block(why.reason().strip()));
            return ExitStatus.of(why.verdict(), false).code();
        } catch (StoppedException signalled) {
            // The user has stopped the command, and needs no message about it.
            return ExitStatus.FAULT.code();
        }
    }
}
