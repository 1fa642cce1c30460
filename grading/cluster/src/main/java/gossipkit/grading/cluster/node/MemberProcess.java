package gossipkit.grading.cluster.node;

import gossipkit.grading.core.base.Json;
import gossipkit.net.Address;
import gossipkit.swim.MemberState;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A member in a process of its own. */
final class MemberProcess {

    private static final int PATIENCE_MILLIS = 2_000;

    private final List<String> command;
    private final String name;
    private final Address address;
    private final Address pages;
    private Process process;
    private Writer typed;
    private boolean takesPart;

    /**
     * @param command starts a node, with its subject, and takes more options
     * @param address where it receives messages
     * @param pages where it says what it believes
     */
    MemberProcess(List<String> command, String name, Address address, Address pages) {
        this.command = command;
        this.name = name;
        this.address = address;
        this.pages = pages;
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    Address pages() {
        return pages;
    }

    /** Starts it, with other members to join by. */
    void start(List<Address> seeds) throws IOException {
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of("--name", name, "--bind", address.toString(), "--http", pages.toString()));
        seeds.forEach(seed -> all.addAll(List.of("--join", seed.toString())));
        process = new ProcessBuilder(all)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        typed = process.outputWriter(StandardCharsets.UTF_8);
        takesPart = true;
    }

    /** Whether it was started, and then neither killed nor told to leave. */
    boolean takesPart() {
        return takesPart;
    }

    /** Whether its process has ended by itself. */
    boolean hasFailed() {
        return takesPart && !process.isAlive();
    }

    void kill() {
        takesPart = false;
        process.destroyForcibly();
    }

    /** Breaks its links to those others; to none, if there are none. */
    void cut(MemberProcess... others) {
        type("cut "
                + Arrays.stream(others).map(other -> other.address().toString()).collect(Collectors.joining(" ")));
    }

    void leave() {
        takesPart = false;
        type("leave");
    }

    private void type(String line) {
        try {
            typed.write(line + "\n");
            typed.flush();
        } catch (IOException e) {
            // Its process has ended, and hasFailed says so.
            process.destroyForcibly();
        }
    }

    /** What it believes of the member with that name; empty if it knows nothing, or does not answer. */
    Optional<MemberState> beliefOf(String other) {
        return StreamSupport.stream(ask("/health/membership").path("members").spliterator(), false)
                .filter(entry -> entry.path("name").asString("").equals(other))
                .map(entry -> MemberState.valueOf(entry.path("state").asString("")))
                .findFirst();
    }

    /** How often it had to say that it is alive. */
    long refutations() {
        return ask("/health/metrics").path("refutations").asLong(0);
    }

    private JsonNode ask(String path) {
        try {
            URLConnection connection =
                    URI.create("http://" + pages + path).toURL().openConnection();
            connection.setConnectTimeout(PATIENCE_MILLIS);
            connection.setReadTimeout(PATIENCE_MILLIS);
            try (InputStream answer = connection.getInputStream()) {
                return Json.MAPPER.readTree(answer);
            }
        } catch (IOException | JacksonException e) {
            // It has not started yet, or has gone: then it says nothing.
            return MissingNode.getInstance();
        }
    }
}
