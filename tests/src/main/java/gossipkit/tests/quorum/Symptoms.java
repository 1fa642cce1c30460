package gossipkit.tests.quorum;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;

import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Player;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** How the classic mistakes show. No model is asked, so another slip, such as a wrong threshold, does not hide one. */
final class Symptoms {

    private static final int MEMBERS = 4;

    /** What node1 has returned for each move of a scene. */
    private record Answers(LoneMember<Quorum> member, List<Actions> all) {

        static Answers to(List<Move> moves) {
            Scene scene = Scene.of(moves.toArray(Move[]::new));
            LoneMember<Quorum> member = scene.start();
            return new Answers(member, scene.playOn(member));
        }

        boolean getsReady() {
            return all.stream().anyMatch(Symptoms::hasReady);
        }

        boolean advances() {
            return all.stream().anyMatch(Symptoms::isProgress);
        }

        /** Whether the last move, and no earlier one, has brought a Ready or a delivery. */
        boolean advancesAtLast() {
            return isProgress(last()) && all.subList(0, all.size() - 1).stream().noneMatch(Symptoms::isProgress);
        }

        Actions last() {
            return all.get(all.size() - 1);
        }

        String lastText() {
            return Player.text(member, last());
        }
    }

    private Symptoms() {}

    /** Mistake A. One group is not enough to tell: among 13 members with f = 2, a third of n gives 5 too. */
    static void demandThresholdDependsOnSize() {
        for (List<Move> start : List.<List<Move>>of(List.of(propose(2)), List.of())) {
            if (echoes(start, 10, 1).advancesAtLast()) {
                Answers answers = echoes(start, 13, 2);
                demandNoSymptom(
                        "Q1.not-before",
                        answers.advancesAtLast(),
                        "no Ready (x has 5 of the 8 Echoes that it needs)",
                        answers.lastText());
            }
        }
    }

    private static Answers echoes(List<Move> start, int members, int faults) {
        return Answers.to(followedBy(start, new Size(members, faults), echo(2).fromEach(2 * faults + 1)));
    }

    /** Mistake B: the first vote of a member is not enough, but its copies are. */
    static void demandCopiesDoNotCount(Move vote) {
        List<Move> moves = List.of(propose(2), vote);
        for (int copies = 2; copies <= MEMBERS; copies++) {
            moves = followedBy(moves, vote);
            Answers answers = Answers.to(moves);
            demandNoSymptom(
                    "V1.a-copy-is-no-vote",
                    answers.advancesAtLast(),
                    "nothing (the last message is ignored: its sender has voted already)",
                    answers.lastText());
        }
    }

    /** Mistake C, in a class that does act on other votes. */
    static void demandReadiesAreJoined() {
        boolean countsVotes = Answers.to(List.of(propose(2), echo(1), echo(2), echo(3), echo(4)))
                .advances();
        Answers answers = Answers.to(List.of(propose(2), ready(2), ready(3)));
        demandNoSymptom(
                "Q2.enough-readies",
                countsVotes && !answers.getsReady(),
                "Ready x in node2#0 to all after the Ready from node3 (x has 2 of the 2 Readies that it needs)",
                answers.lastText());
    }

    /**
     * Mistakes D and E: a vote that must be ignored brings a Ready or a delivery, after however many good ones. Readies
     * come first, so that a class which has not begun to count them stops at its TODO.
     *
     * @param spoil makes the vote one that must be ignored
     * @param flaw why it must
     */
    static void demandVoteIsIgnored(String clause, UnaryOperator<Message> spoil, String flaw) {
        for (Message vote : List.of(ready(MEMBERS), echo(MEMBERS))) {
            for (int good = 0; good < MEMBERS; good++) {
                List<Move> before = followedBy(
                        List.of(propose(2)),
                        IntStream.rangeClosed(1, good).mapToObj(vote::from).toArray(Move[]::new));
                Answers answers = Answers.to(followedBy(before, spoil.apply(vote)));
                demandNoSymptom(
                        clause,
                        isProgress(answers.last()),
                        "nothing (the last message is ignored: " + flaw + ")",
                        answers.lastText());
            }
        }
    }

    private static boolean hasReady(Actions actions) {
        return actions.messages(QuorumMessage.class).stream().anyMatch(message -> message.kind() == Kind.READY);
    }

    private static boolean isProgress(Actions actions) {
        return hasReady(actions) || !actions.ofType(Deliver.class).isEmpty();
    }

    private static List<Move> followedBy(List<Move> moves, Move... more) {
        List<Move> all = new ArrayList<>(moves);
        all.addAll(List.of(more));
        return all;
    }
}
