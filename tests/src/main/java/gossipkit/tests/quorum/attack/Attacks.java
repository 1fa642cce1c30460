package gossipkit.tests.quorum.attack;

import static gossipkit.quorum.Kind.ECHO;
import static gossipkit.quorum.Kind.PROPOSE;
import static gossipkit.quorum.Kind.READY;
import static gossipkit.tests.quorum.attack.AttackedGroup.NAME;
import static gossipkit.tests.quorum.attack.AttackedGroup.certificate;
import static gossipkit.tests.quorum.model.Certificates.issue;

import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Kind;
import gossipkit.quorum.QuorumMessage;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.model.History;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The scripted runs with lying members that the guarantees of "quorum" use. They test each vote threshold exactly, for
 * f = 1 and f = 2. If n is 3f + 1, every honest vote is needed. If n is 3f + 2, an Echo threshold that is one too low
 * lets both halves of the group reach it.
 */
public final class Attacks {

    private static final Bytes X = Bytes.utf8("x");
    private static final Bytes Y = Bytes.utf8("y");
    /** The valid certificate of node4, the liar in a group of four. */
    private static final Certificate GOOD = certificate(4, 0);

    /**
     * Each attack starts with n (members) and f (tolerated faults). A constructor call adds the numbers of liars and
     * strangers (non-members). Small groups come first, because a report shows the first attack that fails.
     */
    public static final List<Attack> ALL = List.of(
            Attack.of(4, 1, "one member is silent", Attacks::silence),
            Attack.of(5, 1, "a liar tells two stories", Attacks::equivocate),
            Attack.of(4, 1, "a liar tells two stories", Attacks::equivocate),
            Attack.of(4, 1, "a liar votes for one member only", group -> voteSelectively(group, 1)),
            Attack.of(4, 1, "a liar votes for two members only", group -> voteSelectively(group, 2)),
            Attack.of(4, 1, "a liar speaks in the slot of node1", Attacks::impersonate),
            Attack.of(4, 1, "a liar votes for 0xff while node1 broadcasts 0xfe", Attacks::voteInBetween),
            Attack.of(4, 1, "a liar repeats its votes", group -> repeatVotes(group, 0, 0, 0)),
            Attack.of(4, 1, "a liar votes with three certificates", group -> repeatVotes(group, 0, 1, 2)),
            new Attack(4, 1, 1, 2, "a liar brings two strangers", Attacks::bringStrangers),
            Attack.of(4, 1, "the Proposes are slow, and a liar echoes to node3 only", Attacks::slowProposes),
            new Attack(4, 1, 0, 0, "nobody lies, and each message arrives twice", Attacks::duplicates),
            Attack.of(4, 1, "one member is silent, and four broadcasts overlap", Attacks::overlap),
            Attack.of(4, 1, "a liar shows the certificates of the others", Attacks::borrowCertificates),
            Attack.of(2, 0, "broadcasts follow each other, and old messages arrive again", Attacks::oneAfterAnother),
            Attack.of(7, 1, "a liar votes for two members only", group -> voteSelectively(group, 2)),
            Attack.of(8, 2, "two liars tell two stories", Attacks::equivocate),
            Attack.of(7, 2, "two liars vote for two members only", group -> voteSelectively(group, 2)),
            Attack.of(7, 2, "two liars vote for three members only", group -> voteSelectively(group, 3)),
            Attack.of(7, 2, "two liars speak in the slot of node1", Attacks::impersonate));

    /** In these runs, nothing may be delivered. */
    public static final List<Attack> BAD_CERTIFICATES = List.of(
            proposeWith("a forged certificate", group -> new Certificate(NAME, GOOD.holder(), 4, GOOD.expires(), X)),
            proposeWith("the certificate of node3", group -> certificate(3, 0)),
            proposeWith("another group's certificate", group -> issue("club", GOOD.holder(), 5, GOOD.expires())));

    /** The liar's certificate has expired or is revoked (task 6, "lapse"), so nothing may be delivered. */
    public static final List<Attack> LAPSED_CERTIFICATES = List.of(
            proposeWith("an expired certificate", group -> issue(NAME, GOOD.holder(), 5, Instant.EPOCH)),
            proposeWith("a revoked certificate", group -> {
                group.honest().forEach(node -> group.revoke(node, GOOD));
                group.honest().forEach(node -> group.revoke(node, certificate(4, 1)));
                return GOOD;
            }));

    /** The runs for task 6. Only certificates of the liar are revoked, so there is still one faulty member. */
    public static final List<Attack> WITH_LAPSE = List.of(
            Attack.of(4, 1, "a liar's certificate is revoked during a broadcast", Attacks::revokeMidway),
            Attack.of(5, 1, "a liar tells two stories after a revocation", group -> {
                group.honest().forEach(node -> group.revoke(node, certificate(group.size(), 1)));
                equivocate(group);
            }));

    /** The run for task 7, "flood". */
    public static final List<Attack> WITH_FLOOD =
            List.of(Attack.of(4, 1, "they reach and exceed maxBroadcasts and maxPayload", Attacks::reachLimits));

    private Attacks() {}

    /** Counts the messages of one broadcast in a group without faulty members, if all Echoes arrive first. */
    public static int messagesOfOneBroadcast(int size, int faults) {
        AttackedGroup group = new AttackedGroup(new Attack(size, faults, 0, 0, "nobody lies", Attacks::silence));
        group.broadcast(1, X);
        group.settle((to, message) -> phaseDelay(message));
        return group.messages();
    }

    private static void silence(AttackedGroup group) {
        group.broadcast(1, X);
        group.settle();
    }

    /** Four broadcasts go through Propose, Echo and Ready together. In each phase, later slots come first. */
    private static void overlap(AttackedGroup group) {
        group.broadcast(1, X);
        group.broadcast(1, Y);
        group.broadcast(1, X);
        group.broadcast(2, X);
        group.settle((to, message) -> phaseDelay(message) - message.slot().number());
    }

    /** In each phase, the liar's vote is the third to arrive. The two payloads look alike if they are read as text. */
    private static void voteInBetween(AttackedGroup group) {
        Bytes lie = Bytes.parse("ff");
        group.broadcast(1, Bytes.parse("fe"));
        group.honest().forEach(to -> {
            group.lieLater(group.size(), to, ECHO, 1, lie);
            group.lieLater(group.size(), to, READY, 1, lie);
        });
        group.settle((to, message) -> phaseDelay(message)
                + (message.certificate().holder().equals(Nodes.address(3))
                        ? 2
                        : message.payload().equals(lie) ? 1 : 0));
    }

    /** A delay that lets all Proposes arrive before the Echoes, and those before the Readies. */
    private static long phaseDelay(QuorumMessage message) {
        return 10L * message.kind().ordinal();
    }

    private static void duplicates(AttackedGroup group) {
        silence(group);
        group.repeatAll();
        group.settle();
    }

    /** The Propose to node3 comes last. By then, node3 has three Echoes, and the others still need its Echo. */
    private static void slowProposes(AttackedGroup group) {
        group.broadcast(1, X);
        group.lie(group.size(), 3, ECHO, 1, X);
        group.settle((to, message) -> message.kind() == PROPOSE ? to : 0);
    }

    /** The liars tell x to one half of the group and y to the other. Each half receives its own payload first. */
    private static void equivocate(AttackedGroup group) {
        int origin = group.size();
        long half = group.honest().count() / 2;
        IntFunction<Bytes> payloadFor = node -> node <= half ? X : Y;
        group.honest().forEach(to -> {
            group.lie(origin, to, PROPOSE, origin, payloadFor.apply(to));
            group.lie(origin, to, PROPOSE, origin, payloadFor.apply(to).equals(X) ? Y : X);
            group.liars().forEach(liar -> vote(group, liar, to, origin, payloadFor.apply(to)));
        });
        group.settle((to, message) -> message.payload().equals(payloadFor.apply(to)) ? 0 : 1);
    }

    /**
     * The liars let {@code favoured} members get ready, and send their Readies to node1 alone. With f such members
     * nobody may deliver. With f + 1, node1 delivers, and the others have to follow.
     */
    private static void voteSelectively(AttackedGroup group, int favoured) {
        int origin = group.size();
        int honestEchoes = (group.size() - group.faults()) / 2 + 1;
        IntStream.rangeClosed(1, honestEchoes).forEach(to -> group.lie(origin, to, PROPOSE, origin, X));
        group.liars().forEach(liar -> {
            IntStream.rangeClosed(1, favoured).forEach(to -> group.lie(liar, to, ECHO, origin, X));
            group.lie(liar, 1, READY, origin, X);
        });
        group.settle();
    }

    /** The liar shows its good certificate first, in another slot: a member must not trust it from then on. */
    private static Attack proposeWith(String text, Function<AttackedGroup, Certificate> bad) {
        return Attack.of(4, 1, "node4 proposes with " + text, group -> {
            group.honest().forEach(to -> group.lie(4, to, ECHO, 1, Y));
            Certificate shown = bad.apply(group);
            group.honest().forEach(to -> group.lie(4, to, PROPOSE, 4, X, shown));
            group.settle();
        });
    }

    /** node1 delivers the liar's slot, and node3 has to follow. Copies of all messages come after the last revocation. */
    private static void revokeMidway(AttackedGroup group) {
        group.broadcast(1, X);
        group.lie(4, 3, PROPOSE, 4, Y);
        group.revoke(3, GOOD);
        voteSelectively(group, 2);
        group.revoke(1, GOOD);
        group.repeatAll();
        group.settle();
    }

    private static void reachLimits(AttackedGroup group) {
        IntStream.range(1, History.USUAL_MAX_BROADCASTS).forEach(number -> group.useNumber(1, X));
        group.offer(1, X);
        group.offer(1, Y);
        group.broadcast(2, Bytes.of(new byte[History.USUAL_MAX_PAYLOAD]));
        group.offer(2, Bytes.of(new byte[History.USUAL_MAX_PAYLOAD + 1]));
        group.settle();
    }

    /** A liar shows the certificates of honest members, whose own votes must still count afterwards. */
    private static void borrowCertificates(AttackedGroup group) {
        group.honest().forEach(to -> group.lie(group.size(), to, ECHO, 1, Y, certificate(to % 3 + 1, 0)));
        broadcastAfterLies(group);
    }

    /** A payload comes again after its delivery, and one is empty. */
    private static void oneAfterAnother(AttackedGroup group) {
        for (Bytes payload : List.of(X, X, Bytes.of())) {
            group.broadcast(2, payload);
            group.settle();
        }
        group.repeatAll();
        group.settle();
    }

    private static void impersonate(AttackedGroup group) {
        group.honest().forEach(to -> {
            group.lie(group.size(), to, PROPOSE, 1, Y);
            group.liars().forEach(liar -> vote(group, liar, to, 1, Y));
        });
        broadcastAfterLies(group);
    }

    /** The liar casts each vote once per edition. Different editions are different valid certificates of the liar. */
    private static void repeatVotes(AttackedGroup group, int... editions) {
        for (Kind kind : List.of(ECHO, READY)) {
            for (int edition : editions) {
                group.honest()
                        .forEach(to -> group.lie(group.size(), to, kind, 1, Y, certificate(group.size(), edition)));
            }
        }
        broadcastAfterLies(group);
    }

    private static void bringStrangers(AttackedGroup group) {
        IntStream.concat(group.liars(), group.strangers())
                .forEach(from -> group.honest().forEach(to -> vote(group, from, to, 1, Y)));
        broadcastAfterLies(group);
    }

    private static void broadcastAfterLies(AttackedGroup group) {
        group.settle();
        group.broadcast(1, X);
        group.settle();
    }

    private static void vote(AttackedGroup group, int from, int to, int origin, Bytes payload) {
        group.lie(from, to, ECHO, origin, payload);
        group.lie(from, to, READY, origin, payload);
    }
}
