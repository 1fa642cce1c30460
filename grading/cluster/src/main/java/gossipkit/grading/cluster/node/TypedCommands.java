package gossipkit.grading.cluster.node;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.net.Address;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What can be typed while a node runs. */
public final class TypedCommands {

    /** All of them, for help. */
    public static final String LIST =
            "members, tag KEY=VALUE, cut ADDRESS... (as if the network to those members were" + " broken), heal, leave";

    private final Node node;
    private final Consumer<String> screen;
    private final Runnable leave;

    /**
     * @param screen shows the answers
     * @param leave ends the node
     */
    public TypedCommands(Node node, Consumer<String> screen, Runnable leave) {
        this.node = node;
        this.screen = screen;
        this.leave = leave;
    }

    /** Reads standard input from now on. */
    public void start() {
        new DaemonThread("node-typed", this::read).start();
    }

    private void read() {
        BufferedReader typed = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = typed.readLine(); line != null; line = typed.readLine()) {
                if (!line.isBlank()) {
                    follow(List.of(line.strip().split("\\s+")));
                }
            }
        } catch (IOException e) {
            screen.accept("the node keeps running, but cannot read typed commands: " + e);
        }
    }

    private void follow(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        try {
            switch (words.get(0)) {
                case "members" ->
                    node.view()
                            .members()
                            .forEach(member -> screen.accept(member.id() + ": " + member.state() + " at "
                                    + member.address() + " " + member.metadata()));
                case "tag" -> rest.forEach(this::tag);
                case "cut" -> node.cut(rest.stream().map(Address::parse).collect(Collectors.toSet()));
                case "heal" -> node.cut(Set.of());
                case "leave" -> leave.run();
                default -> screen.accept("you can type: " + LIST);
            }
        } catch (IllegalArgumentException e) {
            screen.accept(e.getMessage());
        }
    }

    private void tag(String pair) {
        int sign = pair.indexOf('=');
        if (sign < 1) {
            throw new IllegalArgumentException("not KEY=VALUE: " + pair);
        }
        node.tag(pair.substring(0, sign), pair.substring(sign + 1));
    }
}
