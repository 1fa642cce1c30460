package gossipkit.grading.cluster.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import gossipkit.net.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/** Serves what a node knows, and one page that shows it. */
public final class NodeServer implements AutoCloseable {

    private static final int THREADS = 16;
    private static final int REQUEST_BYTES_MAX = 4_096;
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;
    private static final int UNAVAILABLE = 503;
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON_TYPE = "application/json";

    private final Node node;
    private final HttpServer server;
    private final EventStream events = new EventStream();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, work -> new DaemonThread("node-http", work));

    /** @throws IOException if it cannot have that port */
    public NodeServer(Node node, Address address) throws IOException {
        this.node = node;
        server = HttpServer.create(IpAddress.socket(address), 0);
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    /** Tells those who listen that something has changed. */
    public void tell(Change change) {
        events.tell(Json.MAPPER
                .createObjectNode()
                .put("at", change.at().toString())
                .put("member", change.member())
                .put("state", change.after().name())
                .put("text", change.text())
                .toString());
    }

    private void serve(HttpExchange request) throws IOException {
        try (request) {
            String path = request.getRequestURI().getPath();
            if (path.equals("/tags")) {
                changeTags(request);
            } else if (!request.getRequestMethod().equals("GET")) {
                answer(request, NOT_ALLOWED, TEXT, "only GET here\n");
            } else {
                show(request, path);
            }
        }
    }

    private void show(HttpExchange request, String path) throws IOException {
        Health health = Health.of(node);
        int status = health.healthy() ? OK : UNAVAILABLE;
        switch (path) {
            case "/" -> answer(request, OK, "text/html; charset=utf-8", page(request));
            case "/health" -> answer(request, status, JSON_TYPE, Json.MAPPER.writeValueAsString(health));
            case "/health/check" -> answer(request, status, TEXT, health.healthy() ? "ok\n" : "not ok\n");
            case "/health/membership" ->
                answer(request, OK, JSON_TYPE, Json.MAPPER.writeValueAsString(Membership.of(node.view())));
            case "/health/metrics" -> answer(request, OK, JSON_TYPE, Json.MAPPER.writeValueAsString(node.counts()));
            case "/metrics" -> {
                ByteArrayOutputStream text = new ByteArrayOutputStream();
                PrometheusText.write(text, node.view(), node.counts());
                answer(request, OK, "text/plain; version=0.0.4; charset=utf-8", text.toString(StandardCharsets.UTF_8));
            }
            case "/events" -> follow(request);
            default -> answer(request, NOT_FOUND, TEXT, "nothing here; try /\n");
        }
    }

    /** The page that shows the cluster as this member sees it. It asks the server for everything else. */
    private String page(HttpExchange request) {
        Page page = Page.of(node.settings().name().value())
                .withStyle("node.css")
                .withScript("node.js")
                .fromServer();
        request.getResponseHeaders().set("Content-Security-Policy", page.policy());
        return Templates.fill("node/live.jte", page);
    }

    private void follow(HttpExchange request) throws IOException {
        if (!events.hasRoom()) {
            answer(request, UNAVAILABLE, TEXT, "too many listen already\n");
            return;
        }
        request.getResponseHeaders().set("Content-Type", "text/event-stream");
        request.getResponseHeaders().set("Cache-Control", "no-store");
        request.sendResponseHeaders(OK, 0);
        try {
            events.writeTo(request.getResponseBody());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A page of somebody else's, open in the same browser, could ask for this too: it must not succeed. */
    private void changeTags(HttpExchange request) throws IOException {
        String host = String.valueOf(request.getRequestHeaders().getFirst("Host"));
        boolean json = String.valueOf(request.getRequestHeaders().getFirst("Content-Type"))
                .startsWith(JSON_TYPE);
        if (!request.getRequestMethod().equals("POST")) {
            answer(request, NOT_ALLOWED, TEXT, "only POST here\n");
        } else if (!json || !host.matches("(localhost|[0-9.]+|\\[[0-9a-fA-F:]+])(:[0-9]+)?")) {
            answer(request, FORBIDDEN, TEXT, "send " + JSON_TYPE + ", to an address of numbers\n");
        } else {
            changeTags(request, request.getRequestBody().readNBytes(REQUEST_BYTES_MAX));
        }
    }

    private void changeTags(HttpExchange request, byte... body) throws IOException {
        try {
            Map<String, String> tags = Json.MAPPER.readValue(body, new TypeReference<>() {});
            Node.requireFit(tags);
            tags.forEach(node::tag);
            answer(request, OK, TEXT, "ok\n");
        } catch (JacksonException | IllegalArgumentException | NullPointerException e) {
            answer(request, BAD_REQUEST, TEXT, "send tags such as {\"role\": \"web\"}, at most 512 bytes\n");
        }
    }

    private static void answer(HttpExchange request, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        request.getResponseHeaders().set("Content-Type", type);
        request.getResponseHeaders().set("Cache-Control", "no-store");
        request.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        request.sendResponseHeaders(status, bytes.length);
        request.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    /**
     * Whether a node does its work.
     *
     * @param healthy whether nothing speaks against it
     * @param reasons what does
     */
    private record Health(boolean healthy, List<String> reasons) {

        static Health of(Node node) {
            List<String> reasons = new ArrayList<>();
            node.failure().ifPresent(failure -> reasons.add("the class failed: " + failure.found()));
            if (node.hasLeft()) {
                reasons.add("it has left the cluster");
            } else if (!node.settings().seeds().isEmpty()
                    && node.view().others().isEmpty()) {
                reasons.add("it holds no other member ALIVE");
            }
            return new Health(reasons.isEmpty(), reasons);
        }
    }
}
