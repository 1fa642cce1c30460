package gossipkit.tests.broadcast.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.broadcast.harness.Input.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Generates the histories that all "broadcast" checks share: with every kind of step, edge cases and large sizes. */
final class AwkwardRuns {

    /** A value of maxRemembered that a generated history seldom reaches. */
    private static final int LARGE_MEMORY = 50;

    private AwkwardRuns() {}

    static List<Input> awkward(Draw draw) {
        int delays = draw.below(History.DELAYS.size());
        List<Input> inputs = new ArrayList<>();
        inputs.add(Input.setting(Kind.DELAYS, delays));
        int memory = draw.of(1, 2, 3, 4, LARGE_MEMORY, LARGE_MEMORY, LARGE_MEMORY);
        inputs.add(Input.setting(Kind.MEMORY, memory));
        if (draw.oneIn(2)) {
            inputs.add(Input.setting(Kind.ADDRESSES, draw.below(AddressMappingMember.CHOICES.size())));
        }
        int firstNumber = 1 + draw.number() % (Messages.AWKWARD_MAX - 1);
        // An entry of DELAYS holds announceDelay, graftTimeout and retryTimeout.
        SearchSequences searches =
                new SearchSequences(draw, History.DELAYS.get(delays).get(1));
        if (draw.number() % 3 == 0) {
            inputs.addAll(searches.secondSearch(firstNumber));
        }
        inputs.addAll(randomSteps(draw, draw.between(45, 75) - inputs.size(), History.DELAYS.get(delays), firstNumber));
        if (draw.number() % 3 == 1 && memory < LARGE_MEMORY) {
            int unused = inputs.stream().mapToInt(Input::message).max().orElseThrow() + 1;
            inputs.addAll(searches.searchAfterForgetting(unused, memory));
        }
        return inputs;
    }

    /**
     * Returns random steps, with waits that let the given delays overlap. A message is soon known, so the steps move on
     * to higher message numbers. An {@link Input} takes a kind, a peer, a message number and milliseconds. The number 0
     * means the member's own last message.
     */
    private static List<Input> randomSteps(Draw draw, int length, List<Integer> delays, int firstNumber) {
        List<Kind> mix = new ArrayList<>(draw.mix(List.of(
                Kind.BROADCAST, Kind.GOSSIP, Kind.GOSSIP, Kind.PRUNE, Kind.PRUNE, Kind.GRAFT, Kind.UP, Kind.DOWN)));
        mix.addAll(draw.mix(List.of(Kind.I_HAVE, Kind.I_HAVE, Kind.I_HAVE, Kind.PASS, Kind.PASS, Kind.PASS)));
        mix.addAll(List.of(Kind.UP, draw.oneIn(3) ? Kind.I_HAVE_ALL : Kind.UNKNOWN_TIMER));
        List<Integer> peers =
                draw.mix(IntStream.rangeClosed(2, Input.PEER_MAX).boxed().toList());
        int stepsPerMessage = draw.of(4, 7, 12);
        List<Input> inputs = new ArrayList<>();
        while (inputs.size() < length) {
            Kind kind = draw.of(mix);
            int message = firstNumber + inputs.size() / stepsPerMessage + draw.below(3) + (kind == Kind.I_HAVE ? 1 : 0);
            boolean rare = draw.oneIn(8);
            int nonPeer = (kind == Kind.UP || kind == Kind.DOWN) && draw.oneIn(2) ? Member.SELF : History.STRANGER;
            inputs.add(new Input(
                    kind,
                    rare ? nonPeer : draw.of(peers),
                    kind != Kind.I_HAVE_ALL && draw.oneIn(8) ? 0 : message,
                    Math.max(1, draw.of(delays) / draw.of(1, 1, 2, 3))));
        }
        return inputs;
    }

    /** Returns one of four large histories: many arrivals, many missing messages, many peers, or many steps. */
    static List<Input> large(Draw draw) {
        int many = Collections.max(Awkward.SIZES);
        int half = Awkward.MANY / 2;
        List<Input> inputs = new ArrayList<>(List.of(Input.setting(Kind.MEMORY, draw.number() == 3 ? half : many - 2)));
        switch (draw.number()) {
            case 0 -> {
                inputs.add(new Input(Kind.PRUNE, 3, 0, 0));
                inputs.add(new Input(Kind.GOSSIP_ALL, 2, many, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 50));
                IntStream.of(3, 2, half, many).forEach(message -> inputs.add(new Input(Kind.GRAFT, 3, message, 0)));
                IntStream.of(3, 2, 3).forEach(message -> inputs.add(new Input(Kind.GOSSIP, 3, message, 0)));
            }
            case 1 -> {
                inputs.add(new Input(Kind.I_HAVE_ALL, 2, many, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 500));
            }
            case 2 -> {
                for (int peer = 2; peer <= Awkward.MANY + 1; peer += 2) {
                    inputs.add(new Input(Kind.PRUNE, peer, 0, 0));
                    inputs.add(new Input(Kind.I_HAVE, peer, 2, 0));
                }
                inputs.add(new Input(Kind.GOSSIP, Awkward.MANY + 1, 1, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 200 * (half + 3)));
            }
            default -> inputs.addAll(randomSteps(draw, 2 * Awkward.MANY, History.DELAYS.get(0), 1));
        }
        return inputs;
    }
}
