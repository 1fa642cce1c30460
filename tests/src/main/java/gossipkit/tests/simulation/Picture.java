package gossipkit.tests.simulation;

import java.util.List;

/**
 * How a page shows the members of a lab.
 *
 * @param members what a member can be; at the start, it is the first of these
 * @param links how a member can stand to another one; at the start, it is the first of these, which is not shown
 * @param judgements for each of {@code members}, how each of {@code links} to such a member is judged; empty if none is
 * @param informed what those are called that know what they should: {@code members that know}
 * @param curves what the last chart shows; none if there is no such chart
 * @param messages which kinds of messages are drawn alike, at most four times
 * @param about a few sentences for whoever sees the page for the first time
 */
public record Picture(
        List<MemberLook> members,
        List<LinkLook> links,
        List<List<Judgement>> judgements,
        String informed,
        List<Curve> curves,
        List<MessageLook> messages,
        String about) {

    /** A sign that needs no colour to be told from the others. */
    public enum Sign {
        DISC,
        PAUSED,
        QUESTION,
        CROSS,
        BAR,
        RING
    }

    /** Colours of the page, by what they mean. */
    public enum Colour {
        RUNNING,
        SUSPECT,
        DEAD,
        LEFT,
        GOOD,
        PROBE,
        HELP,
        GOSSIP,
        SYNC
    }

    /**
     * What a member can be.
     *
     * @param word such as {@code paused}
     * @param up whether it takes part
     * @param informed whether it knows what it should
     */
    public record MemberLook(String word, Sign sign, Colour colour, boolean up, boolean informed) {}

    /** How a link is drawn. */
    public enum Drawn {
        /** Only as a sign, where a member is shown as another one sees it. */
        SIGN,
        /** Also as an arc around a member, as long as the share of those that stand to it like this. */
        ARC,
        /** As a line between the two. */
        LINE,
        /** The same, but hardly to be seen. */
        FAINT_LINE
    }

    /**
     * How a member can stand to another one.
     *
     * @param word such as {@code SUSPECT}
     * @param verb the same as the middle of a sentence: {@code now believes SUSPECT}
     */
    public record LinkLook(String word, String verb, Sign sign, Colour colour, Drawn drawn) {}

    /** How a link, such as a belief, compares with what is true of the member. */
    public enum Judgement {
        RIGHT,
        /** The news has not arrived yet. */
        OUT_OF_DATE,
        /** A false alarm. A link that was not wrong when it was made is only out of date. */
        WRONG
    }

    /** What a curve counts. */
    public enum Counted {
        MEMBERS,
        LINKS,
        WRONG_LINKS
    }

    /**
     * A curve over the whole run.
     *
     * @param look which of the looks are counted, by number
     */
    public record Curve(String title, Colour colour, Counted counted, int look) {}

    /** Kinds of messages that are drawn alike. */
    public record MessageLook(List<String> kinds, Colour colour) {}

    /** Copies the lists. */
    public Picture {
        members = List.copyOf(members);
        links = List.copyOf(links);
        judgements = List.copyOf(judgements);
        curves = List.copyOf(curves);
        messages = List.copyOf(messages);
    }

    /** Whether it is wrong to make that link to a member that has that look. */
    public boolean isWrong(int link, int look) {
        return !judgements.isEmpty() && judgements.get(look).get(link) == Judgement.WRONG;
    }

    /** The same for a run of which only the trace is left: other looks of members, and no links or curves. */
    public Picture ofTrace(List<MemberLook> looks, String description) {
        return new Picture(looks, links.subList(0, 1), List.of(), informed, List.of(), messages, description);
    }

    /** This picture with other messages, and with an introduction before its description. */
    public Picture withMessages(List<MessageLook> looks, String introduction) {
        return new Picture(members, links, judgements, informed, curves, looks, introduction + about);
    }
}
