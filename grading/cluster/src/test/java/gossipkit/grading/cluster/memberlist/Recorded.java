package gossipkit.grading.cluster.memberlist;

import gossipkit.grading.core.base.Resource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A message that a real agent has sent.
 *
 * @param agent which one
 * @param stream whether it came over a stream
 * @param says what it means
 */
record Recorded(String agent, boolean stream, byte[] bytes, String says) {

    private static final List<String> LINES = Resource.text(Recorded.class, "recorded.txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .toList();

    /** All of them. */
    static List<Recorded> all() {
        List<Recorded> all = new ArrayList<>();
        for (int i = 1; i < LINES.size(); i += 2) {
            String[] words = LINES.get(i).split(" ");
            all.add(new Recorded(
                    words[0],
                    words[1].equals("stream"),
                    HexFormat.of().parseHex(words[2]),
                    LINES.get(i + 1).strip()));
        }
        return all;
    }

    /** That of the cluster that it comes from. */
    Envelope envelope() {
        return new Envelope("", agent.equals("encrypted") ? Optional.of(key()) : Optional.empty());
    }

    static Encryption key() {
        return Encryption.of(LINES.get(0).substring("KEY ".length()));
    }

    @Override
    public String toString() {
        return agent + (stream ? " stream " : " datagram ") + says;
    }
}
