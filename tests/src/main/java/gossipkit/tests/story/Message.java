package gossipkit.tests.story;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a member sent.
 *
 * @param kind the kind of message: {@code Ack}
 * @param label the same with what tells it from others: {@code Ack 3 of node2}
 * @param claims what it says, and of whom
 * @param about whom it concerns, beside those of whom it says something
 * @param personal whether it concerns its sender and its receiver too, and is no news for everybody
 * @param routine whether it is sent even when there is nothing to say
 */
public record Message(
        String kind, String label, List<Claim> claims, List<String> about, boolean personal, boolean routine) {

    /** Copies the lists. */
    public Message {
        claims = List.copyOf(claims);
        about = List.copyOf(about);
    }

    /** A message that concerns only its sender and its receiver. */
    public static Message of(String kind, String content) {
        return new Message(kind, kind, List.of(new Claim("", content, false)), List.of(), true, false);
    }

    /**
     * What a message says of a member.
     *
     * @param about who it is
     * @param words what is said: {@code SUSPECT@3}
     * @param usual whether that is what everybody expects, and the least worth telling
     */
    public record Claim(String about, String words, boolean usual) {}

    /** Whether it says something of that member, or concerns it otherwise. */
    public boolean concerns(String member) {
        return about.contains(member) || claims.stream().map(Claim::about).anyMatch(member::equals);
    }

    /**
     * {@code node1 LEFT@2; node2..node5 ALIVE@0}: members of whom the same is said share their words, and what is usual
     * comes last. But where a member is named twice, the order matters, and is kept. What is said of nobody stands alone.
     */
    public String text() {
        if (claims.stream().map(Claim::about).distinct().count() < claims.size()) {
            return claims.stream()
                    .map(claim -> claim.about() + " " + claim.words())
                    .collect(Collectors.joining(", "));
        }
        Map<String, List<String>> told = new LinkedHashMap<>();
        claims.stream().filter(claim -> !claim.usual()).forEach(claim -> add(told, claim));
        claims.stream().filter(Claim::usual).forEach(claim -> add(told, claim));
        return told.entrySet().stream()
                .map(same -> said(Names.of(same.getValue()), same.getKey()))
                .collect(Collectors.joining("; "));
    }

    /** A space at the end of a name or of the words belongs to a value, and stays. */
    private static String said(String names, String words) {
        if (names.isEmpty()) {
            return words.stripLeading();
        }
        return words.isEmpty() ? names : names + " " + words;
    }

    private static void add(Map<String, List<String>> told, Claim claim) {
        told.computeIfAbsent(claim.words(), words -> new ArrayList<>()).add(claim.about());
    }
}
