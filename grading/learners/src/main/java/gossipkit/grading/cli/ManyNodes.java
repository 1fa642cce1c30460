package gossipkit.grading.cli;

import gossipkit.grading.cluster.node.ChaosTrial;
import gossipkit.grading.cluster.node.LocalCluster;
import gossipkit.grading.cluster.node.UncertifiedClient;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A cluster of nodes on this machine, each in a process of its own. */
final class ManyNodes {

    private static final int MEMBERS_MAX = 20;

    private final Terminal terminal;
    private final Equipment equipment;
    private final Subject subject;
    private final boolean chaos;
    private final List<String> memberOptions;

    /**
     * @param chaos whether things are to go wrong there
     * @param memberOptions passed on to each member
     */
    ManyNodes(Terminal terminal, Equipment equipment, Subject subject, boolean chaos, List<String> memberOptions) {
        this.terminal = terminal;
        this.equipment = equipment;
        this.subject = subject;
        this.chaos = chaos;
        this.memberOptions = List.copyOf(memberOptions);
    }

    /** Starts so many, and stays until it is ended; or until all that should go wrong has. */
    @SuppressWarnings("try")
    ExitStatus start(Optional<Integer> size, Optional<UncertifiedClient> stranger)
            throws IOException, InterruptedException, Ungradable {
        int least = chaos ? ChaosTrial.MEMBERS_MIN : 1;
        int members = size.filter(given -> given >= least && given <= MEMBERS_MAX)
                .orElseThrow(() -> new UsageError(
                        "--cluster: " + least + " to " + MEMBERS_MAX + " members" + (chaos ? " for --chaos" : "")));
        // What cannot be loaded is told once, and not by each member.
        equipment.loader().load(subject.sources()).close();
        terminal.println(members + " members of " + subject.argument() + ", each in a process of its own; this takes "
                + (chaos ? "about a minute" : "a few seconds"));
        try (LocalCluster cluster = new LocalCluster(members, ownCommand());
                ShutdownHook stopped = new ShutdownHook(cluster::close)) {
            if (chaos) {
                return new ChaosTrial(cluster, stranger, terminal::println).run() ? ExitStatus.OK : ExitStatus.BELOW;
            }
            boolean agreed = LocalCluster.await(cluster::agrees).isPresent();
            terminal.println(cluster.pages()
                    + (agreed ? "They all hold each other ALIVE." : "They do not agree.")
                    + " Ctrl-C ends them.");
            new CountDownLatch(1).await();
            return ExitStatus.OK;
        }
    }

    /** Starts a single node with the same subject, by the program that runs now. */
    private List<String> ownCommand() {
        List<String> command = ThisJava.command();
        command.addAll(InheritedSettings.flags(equipment.kit().root()));
        command.addAll(List.of(
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                Kit.class.getName(),
                "node",
                subject.argument()));
        command.addAll(memberOptions);
        return command;
    }
}
