package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class NodeServerTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private TestNode a;
    private TestNode b;
    private Address address;
    private NodeServer server;

    @BeforeEach
    void startTwoMembers() throws Exception {
        a = new TestNode("a");
        b = new TestNode("b", a.address());
        address = LocalCluster.freeAddress();
        server = new NodeServer(b.node(), address);
    }

    @AfterEach
    void stop() {
        server.close();
        a.close();
        b.close();
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(request(path).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
    }

    @Test
    void saysWhetherItIsHealthyAndWhyNot() throws Exception {
        b.awaitReport("a: ALIVE, new");
        assertThat(get("/health").statusCode()).isEqualTo(200);
        assertThat(get("/health").body()).isEqualTo("{\"healthy\":true,\"reasons\":[]}");
        assertThat(get("/health/check").body()).isEqualTo("ok\n");
        a.node().leave();
        b.awaitReport("a: ALIVE -> LEFT");
        assertThat(get("/health").statusCode()).isEqualTo(503);
        assertThat(get("/health").body()).contains("it holds no other member ALIVE");
        assertThat(get("/health/check").statusCode()).isEqualTo(503);
    }

    @Test
    void listsMembersAndCountsForPeopleAndPrometheus() throws Exception {
        b.awaitReport("a: ALIVE, new");
        assertThat(get("/health/membership").body())
                .startsWith("{\"self\":\"b\",\"leader\":\"a\",\"alive\":2,")
                .contains("\"tags\":{\"role\":\"a\"}");
        assertThat(get("/health/metrics").body()).contains("\"sent\":{", "\"refutations\":0");
        assertThat(get("/metrics").body())
                .contains("gossipkit_members{state=\"ALIVE\"} 2.0")
                .contains("gossipkit_messages_total{direction=\"sent\",kind=\"Exchange\"}")
                .contains("gossipkit_probe_seconds_bucket{le=\"+Inf\"}");
        assertThat(get("/").body()).contains("<span class=\"quoted\">b</span>");
        assertThat(get("/nowhere").statusCode()).isEqualTo(404);
    }

    @Test
    void tellsEachChangeToWhoeverListens() throws Exception {
        var response = client.send(request("/events").build(), BodyHandlers.ofInputStream());
        try (BufferedReader events =
                new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            assertThat(events.readLine()).isEqualTo(": hello");
            server.tell(Change.of(
                    Instant.EPOCH,
                    new MembershipChange(new MemberId("c"), Optional.empty(), MemberState.ALIVE),
                    Optional.empty()));
            assertThat(nextEvent(events)).contains("\"text\":\"c: ALIVE, new\"", "\"at\":\"1970-01-01T00:00:00Z\"");
        }
    }

    private static String nextEvent(BufferedReader events) throws IOException {
        String line = events.readLine();
        while (!line.startsWith("data: ")) {
            line = events.readLine();
        }
        return line;
    }

    @Test
    void changesTagsButNotForPagesOfOthers() throws Exception {
        String tags = "{\"role\":\"db\"}";
        a.awaitReport("b: ALIVE, new");
        HttpRequest foreign = request("/tags")
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofString(tags))
                .build();
        assertThat(client.send(foreign, BodyHandlers.ofString()).statusCode()).isEqualTo(403);
        HttpRequest own = request("/tags")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(tags))
                .build();
        assertThat(client.send(own, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        HttpRequest broken = request("/tags")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"role\":\"" + "x".repeat(600) + "\"}"))
                .build();
        assertThat(client.send(broken, BodyHandlers.ofString()).statusCode()).isEqualTo(400);
        b.node().leave();
        a.awaitReport("b: ALIVE -> LEFT");
        assertThat(a.node()
                        .view()
                        .member(b.node().settings().name())
                        .orElseThrow()
                        .metadata())
                .containsEntry("role", "db");
    }
}
