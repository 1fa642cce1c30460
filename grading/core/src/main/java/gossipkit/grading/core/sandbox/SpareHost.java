package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.remote.host.AsItIs;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Keeps one host started, so that a grade does not wait for a JVM. Each host still serves one submission only. */
public final class SpareHost implements Hosts, SubmissionHosting {
    private final Hosts hosts;
    private final Hosts optimising;

    /** It lives as long as they do: a box ends a process when the thread ends that has started it. */
    private final ExecutorService starter = Executors.newSingleThreadExecutor(work -> new DaemonThread("hosts", work));

    private CompletableFuture<ChildProcess> spare;

    public SpareHost(Hosts hosts) {
        this(hosts, hosts);
    }

    SpareHost(Hosts hosts, Hosts optimising) {
        this.hosts = hosts;
        this.optimising = optimising;
    }

    /** Few submissions need one, so none is kept started. */
    @Override
    public Hosts optimising() {
        return () -> AsItIs.resultOf(CompletableFuture.supplyAsync(optimising::next, starter));
    }

    @Override
    public synchronized void prepare() {
        if (spare == null) {
            spare = CompletableFuture.supplyAsync(hosts::next, starter);
        }
    }

    @Override
    public synchronized ChildProcess next() {
        ChildProcess host = take();
        if (!host.isAlive()) {
            // It has ended while it waited, which is not the submission's doing.
            host.close();
            host = take();
        }
        prepare();
        return host;
    }

    private ChildProcess take() {
        prepare();
        try {
            return AsItIs.resultOf(spare);
        } finally {
            spare = null;
        }
    }

    @Override
    public synchronized void close() {
        if (spare != null) {
            // One that could not be started is missed by nobody.
            Optional.ofNullable(spare.exceptionally(notStarted -> null).join()).ifPresent(ChildProcess::closeUnused);
            spare = null;
        }
        starter.shutdown();
    }

    @Override
    public Instances start(CompiledSubject compiled, Part part, Budget budget) {
        return new RemoteInstances(this, compiled, part, budget);
    }
}
