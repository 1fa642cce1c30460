package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Formats the values of the named "quorum" group for reports and diagrams. A diagram shows {@code Echo x} on the arrow,
 * and beside it the slot and what is unusual about the certificate.
 */
public record QuorumWords(String group) implements TracedRun.Words {

    private static final int NANO_DIGITS = 9;
    private static final int NAMED_MAX = 400;
    private static final int TEXT_BYTES_MAX = 8;
    private static final Map<Address, Integer> NODES =
            IntStream.rangeClosed(1, NAMED_MAX).boxed().collect(Collectors.toMap(Nodes::address, node -> node));

    /** {@code node3}, {@code mallory}, or the address itself. */
    public static String name(Address address) {
        Integer node = NODES.get(address);
        if (node != null) {
            return Nodes.name(node);
        }
        return address.host().equals("mallory") ? address.host() : address.toString();
    }

    /** A slot (one broadcast) as its origin and its number: {@code node2#0}. */
    public static String text(Slot slot) {
        return name(slot.origin()) + "#" + slot.number();
    }

    /** Formats a word as text, and other bytes in hexadecimal. A long payload shows its size and its last byte. */
    public static String text(Bytes payload) {
        String hex = payload.hex();
        if (payload.size() > TEXT_BYTES_MAX) {
            return "(" + payload.size() + " bytes ending in " + hex.substring(hex.length() - 2) + ")";
        }
        String text = new String(payload.toArray(), StandardCharsets.ISO_8859_1);
        return text.matches("[A-Za-z][A-Za-z0-9]*") ? text : hex.isEmpty() ? "(empty)" : "0x" + hex;
    }

    /** {@code broadcast(x)}. */
    public static String text(Broadcast call) {
        String payload = text(call.payload());
        return "broadcast" + (payload.startsWith("(") ? payload : "(" + payload + ")");
    }

    /** {@code " after the Echo from node3"}. */
    static String answerTo(Call call) {
        if (call instanceof Arrival arrival) {
            return " after the " + capitalised(arrival.kind()) + " from " + name(arrival.from());
        }
        return call instanceof Broadcast broadcast ? " after " + text(broadcast) : "";
    }

    /** {@code Deliver x in node2#0}. */
    public static String text(Deliver deliver) {
        return "Deliver " + text(deliver.payload()) + " in " + text(deliver.slot());
    }

    /** {@code "; liars: node4, node5"} for the header of a diagram; empty if nobody has the role. */
    public static String role(String title, IntStream nodes) {
        List<String> names = nodes.mapToObj(Nodes::name).toList();
        return names.isEmpty() ? "" : "; " + title + ": " + Names.of(names);
    }

    static String capitalised(Enum<?> word) {
        return word.name().charAt(0) + word.name().substring(1).toLowerCase(Locale.ROOT);
    }

    /** {@code Echo x}. */
    @Override
    public String kind(Object message) {
        QuorumMessage said = (QuorumMessage) message;
        return capitalised(said.kind()) + " " + text(said.payload());
    }

    @Override
    public Message message(Object message, String sender) {
        QuorumMessage said = (QuorumMessage) message;
        String rest = "in " + text(said.slot()) + certificateRemarks(said.certificate(), sender);
        // The booleans say: the text is worth showing, it concerns sender and receiver, and it is not routine.
        return new Message(kind(said), kind(said), List.of(new Message.Claim("", rest, false)), List.of(), true, false);
    }

    /** Describes what is unusual about a certificate. The sender's usual one (serial 2 for node2) gives no text. */
    private String certificateRemarks(Certificate shown, String sender) {
        String holder = name(shown.holder());
        String details = (holder.equals(sender) ? "" : " of " + holder)
                + (shown.group().equals(group) ? "" : " for the group \"" + shown.group() + "\"")
                + (shown.expires().equals(Certificates.USUAL_EXPIRY) ? "" : " until " + text(shown.expires()));
        boolean genuine = Certificates.isGenuine(shown);
        boolean usualSerial = NODES.containsKey(shown.holder()) && NODES.get(shown.holder()) == shown.serial();
        return genuine && usualSerial && details.isEmpty()
                ? ""
                : ", " + (genuine ? "" : "forged ") + "certificate " + shown.serial() + details;
    }

    /** A whole date would not fit beside an arrow, so a time of the first day is given in seconds. */
    private static String text(Instant time) {
        if (!time.truncatedTo(ChronoUnit.DAYS).equals(Instant.EPOCH)) {
            return time.toString();
        }
        BigDecimal seconds =
                BigDecimal.valueOf(time.getNano(), NANO_DIGITS).add(BigDecimal.valueOf(time.getEpochSecond()));
        return seconds.stripTrailingZeros().toPlainString() + " s";
    }

    @Override
    public Optional<Event> told(TraceEvent.Told told) {
        Event.Changed event = told.action() instanceof Deliver deliver
                ? new Event.Changed(
                        told.atMillis(), told.member(), text(deliver.slot()), "delivers " + text(deliver.payload()))
                : new Event.Changed(told.atMillis(), told.member(), "the payload", "refused");
        return Optional.of(event);
    }
}
