package gossipkit.tests.quorum;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;

import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.tests.CheckStep;
import gossipkit.tests.SymptomSearch;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.history.Credential;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Player;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests one member for the classic mistakes of "quorum". It uses no model, so other bugs cannot hide them. */
final class Symptoms {

    private static final Size FOUR = new Size(4, 1);
    private static final Size SEVEN = new Size(7, 2);

    /** The moves that prepare node1 before the votes come. {@code slot} is any message in the slot of the votes. */
    private record Past(Message slot, List<Move> moves) {

        Message vote(Kind kind, int sender) {
            return slot.as(kind).from(sender);
        }

        /** Plays this past and then {@code more} on a new node1. Returns only the answers to {@code more}. */
        Answers then(Size size, List<? extends Move> more) {
            Scene scene = Scene.of(
                    Stream.of(List.of(size), moves, more).flatMap(List::stream).toArray(Move[]::new));
            LoneMember<Quorum> member = scene.start();
            List<Actions> all = scene.playOn(member);
            return new Answers(member, all.subList(all.size() - more.size(), all.size()));
        }

        /** Returns the votes of {@code count} members, starting with node2. */
        List<Message> votes(Kind kind, int count) {
            return IntStream.range(2, 2 + count)
                    .mapToObj(sender -> vote(kind, sender))
                    .toList();
        }
    }

    private static final Past PROPOSED = new Past(propose(2), List.of(propose(2)));
    private static final Past NOTHING = new Past(propose(2), List.of());
    private static final Past OWN_SLOT = new Past(propose(1), List.of(Move.broadcast(Payload.X), propose(1)));
    private static final Past OTHER_PAYLOAD =
            new Past(propose(2), List.of(propose(2).saying(Payload.Y), echo(1).saying(Payload.Y)));
    private static final Past LATER_SLOT = new Past(
            propose(2).numbered(1), List.of(ready(2).fromEach(3), propose(2).numbered(1)));
    private static final List<Past> PASTS = List.of(PROPOSED, NOTHING, OWN_SLOT, OTHER_PAYLOAD, LATER_SLOT);

    /** The actions that node1 returned for each move after its preparation. */
    private record Answers(LoneMember<Quorum> member, List<Actions> all) {

        /** Returns the indexes of the moves that caused the first Echo, the first Ready and the first delivery. */
        List<Integer> reactionIndexes() {
            return Stream.of(
                            firstSending(Kind.ECHO),
                            firstSending(Kind.READY),
                            first(actions -> !actions.ofType(Deliver.class).isEmpty()))
                    .flatMap(Optional::stream)
                    .toList();
        }

        Optional<Integer> firstSending(Kind kind) {
            return first(
                    actions -> actions.messages(QuorumMessage.class).stream().anyMatch(sent -> sent.kind() == kind));
        }

        private Optional<Integer> first(Predicate<Actions> which) {
            return all.stream().filter(which).findFirst().map(all::indexOf);
        }

        boolean reactsToLastMove() {
            return reactionIndexes().contains(all.size() - 1);
        }

        String lastText() {
            return Player.text(member, all.get(all.size() - 1));
        }
    }

    private Symptoms() {}

    /** Mistake A: 2f + 1 Echoes suffice for any n. It takes two groups: at n = 13, f = 2, n / 3 + 1 is 5 too. */
    static void demandThresholdDependsOnSize() {
        SymptomSearch.inEach(PASTS, past -> demandLargerQuorum(past, new Size(10, 1), new Size(13, 2)));
        demandLargerQuorum(PROPOSED, new Size(5, 1), new Size(7, 1));
        demandLargerQuorum(PROPOSED, new Size(8, 2), new Size(10, 2));
    }

    private static void demandLargerQuorum(Past past, Size one, Size other) {
        if (past.then(one, past.votes(Kind.ECHO, 2 * one.faults() + 1)).reactsToLastMove()) {
            int echoes = 2 * other.faults() + 1;
            int quorum = (other.members() + other.faults()) / 2 + 1;
            Answers answers = past.then(other, past.votes(Kind.ECHO, echoes));
            CheckStep.lastCall()
                    .judge(() -> demandNoSymptom(
                            "Q1.not-before",
                            answers.reactsToLastMove(),
                            "no Ready (x has " + echoes + " of the " + quorum + " Echoes that it needs)",
                            answers.lastText()));
        }
    }

    /** Mistake B: messages are counted, not members. The copies come in a row, or with other messages in between. */
    static void demandCopiesDoNotCount(Kind kind) {
        SymptomSearch.inEach(
                List.of(PROPOSED, NOTHING, OWN_SLOT, LATER_SLOT),
                past -> demandOneVoteEach(past, Collections.nCopies(4, past.vote(kind, 4))));
        Message vote = PROPOSED.vote(kind, 4);
        List<Message> between = List.of(
                vote.from(1),
                vote.from(2),
                vote.saying(Payload.Y),
                vote.numbered(1),
                vote.showing(Credential.SECOND),
                vote.as(kind == Kind.ECHO ? Kind.READY : Kind.ECHO));
        SymptomSearch.inEach(between, other -> demandOneVoteEach(PROPOSED, List.of(vote, other, vote, other, vote)));
    }

    private static void demandOneVoteEach(Past past, List<Message> votes) {
        List<Message> plain =
                votes.stream().map(vote -> vote.showing(Credential.USUAL)).toList();
        demandIgnored(
                "V1.a-copy-is-no-vote",
                "its sender has voted already",
                past,
                votes,
                move -> plain.indexOf(plain.get(move)) < move);
    }

    /** Mistake C: f + 1 Readies cause no Ready. It counts only if the subject does react to Echoes. */
    static void demandReadiesAreJoined() {
        SymptomSearch.inEach(PASTS, past -> demandJoined(past, FOUR));
        SymptomSearch.inEach(List.of(new Size(7, 1), SEVEN), size -> demandJoined(PROPOSED, size));
    }

    private static void demandJoined(Past past, Size size) {
        List<Message> readies = past.votes(Kind.READY, size.faults() + 1);
        if (past.then(size, readies).firstSending(Kind.READY).isEmpty()) {
            boolean countsVotes = !past.then(size, past.votes(Kind.ECHO, size.members()))
                    .reactionIndexes()
                    .isEmpty();
            demandNoSymptom(
                    "Q2.enough-readies",
                    countsVotes,
                    "a Ready for x to all (x has the " + readies.size() + " Readies that it needs)",
                    past.then(size, readies).lastText());
        }
    }

    /** Mistake D: the votes of non-members count. */
    static void demandStrangersDoNotVote() {
        demandNoVote(
                "A1.sender-is-a-member",
                "its sender is no member",
                vote -> Stream.of(Move.MALLORY, Move.NEIGHBOUR, Move.LOOKALIKE, Move.MALLORY)
                        .map(vote::from)
                        .toList());
    }

    /** Mistake E: signatures are not verified. In LATER_SLOT, the forger has shown a genuine certificate before. */
    static void demandSignaturesAreVerified() {
        String flaw = "its certificate is forged";
        demandNoVote("A2.signature", flaw, Symptoms::forgeries);
        // Readies come first, so that a class which has not begun to count them stops at its TODO.
        SymptomSearch.inEach(
                List.of(LATER_SLOT, NOTHING),
                past -> demandIgnored("A2.signature", flaw, past, forgeries(propose(4)), move -> true));
    }

    /** The first forgery is repeated, because a subject may cache a certificate that it has refused. */
    private static List<Message> forgeries(Message message) {
        Message forged = message.showing(Credential.FORGED);
        return List.of(
                forged,
                forged,
                forged.from(1),
                message.showing(Credential.RENUMBERED),
                message.showing(Credential.EXTENDED),
                message.showing(Credential.UNSIGNED));
    }

    /** Fails if an invalid form of node4's vote counts. Those forms arrive one vote short of a threshold. */
    private static void demandNoVote(String clause, String flaw, Function<Message, List<Message>> invalidVariants) {
        Past proposedByNode4 = new Past(propose(4), List.of(propose(4)));
        SymptomSearch.inEach(List.of(NOTHING, proposedByNode4, OWN_SLOT, LATER_SLOT), past -> {
            for (List<Message> good :
                    List.of(past.votes(Kind.READY, 1), past.votes(Kind.READY, 2), past.votes(Kind.ECHO, 2))) {
                List<Message> votes = new ArrayList<>(good);
                votes.addAll(invalidVariants.apply(good.get(0).from(4)));
                demandIgnored(clause, flaw, past, votes, move -> move >= good.size());
            }
        });
    }

    /** Fails if node1 acts on a message whose index {@code mustBeIgnored}. Replays up to there for the report. */
    private static void demandIgnored(
            String clause, String flaw, Past past, List<Message> messages, Predicate<Integer> mustBeIgnored) {
        past.then(FOUR, messages).reactionIndexes().stream()
                .filter(mustBeIgnored)
                .findFirst()
                .ifPresent(move -> {
                    Answers answers = past.then(FOUR, messages.subList(0, move + 1));
                    CheckStep.lastCall()
                            .judge(() -> demandNoSymptom(
                                    clause,
                                    answers.reactsToLastMove(),
                                    "nothing (the last message is ignored: " + flaw + ")",
                                    answers.lastText()));
                });
    }
}
