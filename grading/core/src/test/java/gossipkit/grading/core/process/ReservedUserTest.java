package gossipkit.grading.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users that submissions run as where the grader is root. */
class ReservedUserTest {

    private static final List<String> AS_USER =
            List.of("setpriv", "--reuid", ReservedUser.ID, "--regid", ReservedUser.ID, "--clear-groups");

    private static final String MARK = "loop-of-" + ProcessHandle.current().pid();

    /** The loop has its own session. Its parent ends once it runs, since a process has no arguments during an exec. */
    private static final List<String> LEAVES_A_LOOP =
            List.of("sh", "-c", "(setsid sh -c 'echo; while :; do :; done' " + MARK + " &) | read started; exit 0");

    @BeforeAll
    static void onlyRootHasThem() {
        if (!"root".equals(System.getProperty("user.name"))) {
            Programs.skipWithout("root");
        }
    }

    private static ReservedUser take() {
        return ReservedUser.neededBy(AS_USER).orElseThrow();
    }

    private static void leaveALoop(ReservedUser user) throws IOException, InterruptedException {
        startALoop(user);
        assertThat(loops()).hasSize(1);
    }

    private static void startALoop(ReservedUser user) throws IOException, InterruptedException {
        List<String> command =
                user.in(Stream.concat(AS_USER.stream(), LEAVES_A_LOOP.stream()).toList());
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private static List<ProcessHandle> loops() {
        return ProcessHandle.allProcesses()
                .filter(process -> Stream.of(process.info().arguments().orElse(new String[0]))
                        .anyMatch(argument -> argument.contains(MARK)))
                .toList();
    }

    /** What another grader says when it wants to have that user. */
    private static String anotherGraderTakes(int id) throws IOException {
        return anotherGraderTakes(id, System.getProperty("java.io.tmpdir"));
    }

    private static String anotherGraderTakes(int id, String temporaryFolder) throws IOException {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Djava.io.tmpdir=" + temporaryFolder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        AnotherGrader.class.getName(),
                        Integer.toString(id))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Takes a user, says whether it got it, and ends without giving it back. */
    static final class AnotherGrader {

        public static void main(String[] id) {
            try {
                System.out.print(ReservedUser.take(Integer.parseInt(id[0])).isPresent() ? "taken" : "refused");
            } catch (GraderFault fault) {
                System.out.print(fault.getMessage());
            }
        }
    }

    @Test
    void noOtherGraderGetsAUserThatIsTaken() throws IOException {
        int id;
        try (ReservedUser user = take()) {
            id = user.id();
            assertThat(ReservedUser.take(id)).isEmpty();
            assertThat(anotherGraderTakes(id)).isEqualTo("refused");
        }
        assertThat(anotherGraderTakes(id)).isEqualTo("taken");
        assertThat(anotherGraderTakes(id)).isEqualTo("taken");
    }

    @Test
    void aMissingTemporaryFolderIsNamedAndNotTakenForALackOfUsers(@TempDir Path folder) throws IOException {
        String missing = folder.resolve("missing").toString();

        assertThat(anotherGraderTakes(ReservedUser.FIRST, missing)).contains("cannot be reserved", missing);
    }

    @Test
    void noSubmissionGetsARealUser() {
        assertThat(ReservedUser.take(1)).isEmpty();
    }

    @Test
    void aProcessThatOutlivesItsParentIsDeadBeforeTheUserIsFree() throws IOException, InterruptedException {
        ReservedUser user = take();
        leaveALoop(user);
        user.close();
        assertThat(loops()).isEmpty();
    }

    @Test
    void whatAKilledGraderLeftIsDeadBeforeTheNextSubmissionBegins() throws IOException, InterruptedException {
        ReservedUser user = take();
        user.close();
        // Any other grader of this machine may end it first.
        startALoop(user);
        take().close();
        assertThat(loops()).isEmpty();
    }

    @Test
    void aUserIsGivenBackOnlyOnce() {
        ReservedUser first = take();
        first.close();
        try (ReservedUser second = ReservedUser.take(first.id()).orElseThrow()) {
            first.close();
            assertThat(ReservedUser.take(second.id())).isEmpty();
        }
    }
}
