package gossipkit.grading.cli;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFile;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base class of the kit's commands. picocli fills in the options of the subclass, and then calls it. */
public abstract class Subcommand implements Callable<Integer> {

    protected Equipment equipment;
    protected CommandSpec spec;
    protected Terminal terminal;
    protected final Backups backups = new Backups();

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
        } finally {
            backups.takeNotices().forEach(terminal::notice);
        }
    }

    /**
     * The folder of an option that asks for reports.
     *
     * @throws UsageError if it cannot be made or written to
     */
    protected final RecordedFolder reportFolder(Path out) {
        return new RecordedFolder(new OutputFolder(out).path(), backups);
    }

    /**
     * The file of an option, if that is given.
     *
     * @throws UsageError if somebody else's file is in the way
     */
    protected final Optional<RecordedFile> outputFile(Path file) {
        return Optional.ofNullable(file).map(given -> new RecordedFile(given, backups));
    }
}
