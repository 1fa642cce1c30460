package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A call that would block is stopped at once, in both isolations. */
class WaitsTest {

    private static final String MEMBERS = """
            interface Source { Object take() throws InterruptedException; }
            static class Mailbox extends LinkedBlockingQueue<Object> implements Source {}
            static class Patient extends Mailbox { public Object take() { return poll(); } }
            static class Heir extends Patient { public Object take() { return super.take(); } }
            static class Door { void lock() {} }
            """;

    private static final List<String> BLOCKING = List.of(
            "new PriorityBlockingQueue<String>().take();",
            "new LinkedBlockingDeque<String>().takeFirst();",
            "BlockingDeque<String> q = new LinkedBlockingDeque<>(); q.takeLast();",
            "var q = new ArrayBlockingQueue<String>(1); q.put(\"a\"); q.put(\"b\");",
            "var q = new LinkedBlockingDeque<String>(1); q.putLast(\"a\"); q.putFirst(\"b\");",
            "var q = new LinkedBlockingDeque<String>(1); q.putFirst(\"a\"); q.putLast(\"b\");",
            "new Semaphore(0).acquire();",
            "new Semaphore(2).acquire(3);",
            "var s = new Semaphore(1); s.acquireUninterruptibly(); s.acquireUninterruptibly();",
            "new Semaphore(1).acquireUninterruptibly(2);",
            "var l = new ReentrantReadWriteLock(); l.readLock().lock(); l.writeLock().lock();",
            "ReadWriteLock l = new ReentrantReadWriteLock(true); l.readLock().lock(); l.writeLock().lockInterruptibly();",
            "var l = new StampedLock(); l.writeLock(); l.readLock();",
            "var l = new StampedLock(); l.readLock(); l.writeLock();",
            "var l = new StampedLock(); l.writeLockInterruptibly(); l.readLockInterruptibly();",
            "var l = new StampedLock(); l.readLockInterruptibly(); l.writeLockInterruptibly();",
            "var l = new StampedLock(); l.asWriteLock().lock(); l.asReadLock().lock();",
            "Source source = new Mailbox(); source.take();",
            "BlockingQueue<String> q = new LinkedBlockingQueue<>(); Callable<String> next = q::take; next.call();",
            "Stream.of(new Semaphore(0)).forEach(Semaphore::acquireUninterruptibly);",
            "new Mailbox() { public Object take() throws InterruptedException { return super.take(); } }.take();");

    private static final List<String> RETURNING = List.of(
            "var q = new ArrayBlockingQueue<String>(1); q.put(\"a\"); q.take(); q.put(\"b\");",
            "var s = new Semaphore(3); s.acquire(2); s.acquire(); s.acquire(0);",
            "Lock l = new ReentrantLock(); l.lock(); l.lock();",
            "var l = new ReentrantReadWriteLock(); l.writeLock().lock(); l.writeLock().lock(); l.readLock().lock();",
            "var l = new ReentrantReadWriteLock(); l.readLock().lock(); l.readLock().unlock(); l.writeLock().lock();",
            "var l = new StampedLock(); long first = l.readLock(); l.unlock(l.readLock()); l.unlock(first); l.writeLock();",
            "new Patient().take(); new Heir().take();",
            "List.of(new Door()).forEach(Door::lock);");

    private static Statements statements;

    @BeforeAll
    static void compile() throws Ungradable {
        statements = new Statements(
                MEMBERS, Stream.concat(BLOCKING.stream(), RETURNING.stream()).toList());
    }

    @AfterAll
    static void close() {
        statements.close();
    }

    @ParameterizedTest
    @FieldSource("BLOCKING")
    void aCallThatWouldBlockIsNamedWithItsLine(String statement) {
        for (LoadedSubject subject : statements.inBothIsolations()) {
            MembershipProtocol member = RemoteMemberTest.member(subject);

            assertThatThrownBy(() -> statements.run(member, statement))
                    .isInstanceOf(EndlessCall.class)
                    .hasMessageContaining("waits in ")
                    .hasMessageContaining(
                            "() at GossipProtocol.java:" + statements.lineOf(statement) + ", and would wait for ever");
            assertThat(subject.budget().stepsOfCallMax()).isLessThan(1_000);
        }
    }

    @ParameterizedTest
    @FieldSource("RETURNING")
    void aCallThatNeedNotWaitGoesOn(String statement) {
        for (LoadedSubject subject : statements.inBothIsolations()) {
            assertThatCode(() -> statements.run(RemoteMemberTest.member(subject), statement))
                    .doesNotThrowAnyException();
        }
    }
}
