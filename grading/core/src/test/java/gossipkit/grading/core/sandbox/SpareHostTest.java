package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.process.ChildProcess;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class SpareHostTest {
    private final BlockingQueue<ChildProcess> started = new LinkedBlockingQueue<>();

    /** Says an empty frame, and waits. */
    private ChildProcess start() {
        ChildProcess host = Hosts.startedBy(List.of("sh", "-c", "head -c 4 /dev/zero; exec cat"))
                .next();
        started.add(host);
        return host;
    }

    @Test
    void theNextHostIsStartedAheadAndEndsUnusedWithItsOwner() throws InterruptedException {
        ChildProcess unused;
        try (SpareHost hosts = new SpareHost(this::start);
                ChildProcess used = hosts.next()) {
            assertThat(started.take()).isSameAs(used);
            unused = started.take();
            assertThat(unused.isAlive()).isTrue();
        }
        assertThat(unused.isAlive()).isFalse();
    }

    @Test
    void noSubmissionGetsAHostThatDiedWhileItWaited() throws InterruptedException {
        try (SpareHost hosts = new SpareHost(this::start)) {
            hosts.prepare();
            started.take().close();

            try (ChildProcess host = hosts.next()) {
                assertThat(host.isAlive()).isTrue();
            }
        }
    }

    @Test
    void aHostThatCannotStartIsTheGradersFault() {
        try (SpareHost hosts = new SpareHost(Hosts.startedBy(List.of("/no/such/java")))) {
            assertThatThrownBy(hosts::next).isInstanceOf(GraderFault.class);
        }
    }
}
