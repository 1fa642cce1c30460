package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A web server on this machine that serves the files of the repositories, as git's simplest protocol needs. */
@Tag("ci")
class HttpTest {

    private static final String PASSWORD = "s3cret-token";

    @TempDir
    private Path home;

    private CollectDesk desk;
    private HttpServer server;
    private String host;

    @BeforeEach
    void serve() throws IOException {
        desk = new CollectDesk(home);
        Origin ada = desk.origin("ada");
        ada.push("one");
        Origin.git(ada.folder(), "update-server-info");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::answer);
        server.createContext("/swim-silent.git", _ -> {});
        server.start();
        host = "127.0.0.1:" + server.getAddress().getPort();
        desk.from = "http://prof:" + PASSWORD + "@" + host + "/swim-{login}.git";
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String expected = "Basic "
                    + Base64.getEncoder().encodeToString(("prof:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            Path file = home.resolve("server" + exchange.getRequestURI().getPath());
            if (!expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"git\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (Files.isRegularFile(file)) {
                exchange.sendResponseHeaders(200, Files.size(file));
                Files.copy(file, exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    @Test
    void aPasswordInTheUrlIsUsedButNeitherStoredNorPrinted() throws Exception {
        desk.configure(
                "[credential]\nhelper = store --file " + FilenameUtils.separatorsToUnix(home + "/stored") + "\n");
        desk.handout = Optional.of(desk.from.replace("{login}", "ada"));

        CollectSummary summary = desk.collect("ada", "bob");

        assertThat(summary.added()).isOne();
        assertThat(summary.failures())
                .singleElement()
                .asString()
                .contains("does not exist")
                .doesNotContain(PASSWORD);
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile)).noneMatch(file -> contains(file, PASSWORD));
        }
    }

    private static boolean contains(Path file, String text) {
        return TextFile.decode(TextFile.bytes(file, 1_000_000, "is too large")).contains(text);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theUsersCredentialHelperIsAskedButNoProgramThatPrompts() throws Exception {
        Path askpass = desk.script("askpass", "touch " + home.resolve("asked"));
        Stream.of("GIT_ASKPASS", "SSH_ASKPASS").forEach(name -> desk.environment.put(name, askpass.toString()));
        desk.configure("[core]\naskPass = " + askpass + "\n");
        desk.from = "http://" + host + "/swim-{login}.git";

        assertThat(desk.collect("ada").failures()).singleElement().asString().contains("asks for a password");
        assertThat(home.resolve("asked")).doesNotExist();

        desk.configure("[credential]\nhelper = "
                + desk.script("helper", "echo username=prof; echo password=" + PASSWORD) + "\n");
        assertThat(desk.collect("ada").added()).isOne();
    }

    @Test
    void aWrongPasswordIsNamedAsTheCause() throws Exception {
        desk.from = desk.from.replace(PASSWORD, "wrong-token");

        assertThat(desk.collect("ada").failures())
                .singleElement()
                .asString()
                .contains("refuses your credentials")
                .doesNotContain("wrong-token");
    }

    @Test
    @Tag("weekly")
    void aSilentRepositoryIsNamedAndTheOthersGoOn() throws Exception {
        desk.limits = new GitLimits(Duration.ofSeconds(5), Duration.ofMinutes(5), 1_000);

        CollectSummary summary = desk.collect("silent", "ada");

        assertThat(summary.added()).isOne();
        assertThat(summary.failures()).singleElement().asString().contains("was silent for 5 s");
        assertThat(ProcessHandle.current().descendants())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(host));
    }
}
