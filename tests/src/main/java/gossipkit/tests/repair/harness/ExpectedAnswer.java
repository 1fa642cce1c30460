package gossipkit.tests.repair.harness;

import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the rules demand of a replica to which a message has come, word for word. */
final class ExpectedAnswer {

    private static final Map<String, Integer> TASKS =
            Map.of("S2", 3, "S3", 4, "S5", 4, "S6", 4, "S4", 5, "S7", 6, "C3", 6);

    private final RepairConfig config;
    private final Referee referee;
    private final Replicas.Arrival arrival;
    private final Letter letter;
    private final Map<String, Entry> held;

    /** @param referee is told what breaks a rule */
    ExpectedAnswer(RepairConfig config, Referee referee, Replicas.Arrival arrival) {
        this.config = config;
        this.referee = referee;
        this.arrival = arrival;
        this.letter = arrival.letter();
        this.held = arrival.before();
    }

    /** The first answer that broke a rule. It need not be the last one of the run, so the finding says which it is. */
    static Optional<RuleBroken> firstBroken(RepairConfig config, List<Replicas.Arrival> arrivals) {
        for (Replicas.Arrival arrival : arrivals) {
            try {
                new ExpectedAnswer(config, Referee.ofRules("S2", "S3", "S4", "S5", "S6", "S7"), arrival).demand();
            } catch (RuleBroken broken) {
                Letter letter = arrival.letter();
                String when = "after " + letter.to() + " got " + Words.of(letter.message()) + ": ";
                return Optional.of(arrival.step()
                        .blame(new RuleBroken(broken.clause(), when + broken.expected(), broken.found())));
            }
        }
        return Optional.empty();
    }

    /** @throws RuleBroken if one of the rules demands something else */
    void demand() {
        for (Letter answer : arrival.answer()) {
            if (!answer.to().equals(letter.from())) {
                broken("S7.to-the-sender", "an answer to " + letter.from(), "one to " + answer.to());
            }
        }
        List<RepairMessage> answer = Letter.messages(arrival.answer());
        switch (letter.message()) {
            case Hashes hashes -> demandAnswerTo(hashes, answer);
            case Buckets buckets -> {
                demandMerged("S5.merged");
                demandAnswerTo(buckets, answer);
            }
            case Entries _ -> {
                demandMerged("S6.merged");
                demandSilence("S6.no-answer", "no answer to Entries", answer);
            }
        }
    }

    private void demandAnswerTo(Hashes hashes, List<RepairMessage> answer) {
        SortedSet<String> differing = new TreeSet<>(hashes.hashes().keySet());
        int length = differing.isEmpty() ? 0 : differing.first().length();
        differing.retainAll(Tree.nodesThatDiffer(length, letter.held(), held));
        if (differing.isEmpty()) {
            demandSilence("S7.silent-if-equal", "no answer, because no node of the message differs", answer);
        } else if (length < config.depth()) {
            demandChildren(differing, answer);
        } else {
            demandBuckets(differing, answer);
        }
    }

    private void demandChildren(SortedSet<String> differing, List<RepairMessage> answer) {
        Set<String> paths = answer.size() == 1 && answer.get(0) instanceof Hashes hashes
                ? hashes.hashes().keySet()
                : Set.of();
        SortedSet<String> parents = Tree.parentsOf(paths);
        String kind = "Hashes of the children of ";
        demandChoice("S2", kind, differing, parents, answer);
        if (!Tree.childrenOf(parents).equals(paths)) {
            broken("S2.all-16-children", kind + choice(differing), Words.of(answer));
        }
    }

    private void demandBuckets(SortedSet<String> differing, List<RepairMessage> answer) {
        Buckets found = answer.size() == 1 && answer.get(0) instanceof Buckets buckets
                ? buckets
                : new Buckets(Set.of(), Map.of());
        demandChoice("S3", "Buckets ", differing, found.buckets(), answer);
        demandEntries(
                "S3.all-entries-of-the-buckets",
                "Buckets " + Words.paths(found.buckets()) + " with ",
                Tree.in(found.buckets(), config.depth(), held),
                found.entries());
    }

    private String choice(SortedSet<String> differing) {
        int max = config.maxBranches();
        return (differing.size() > max ? "exactly " + max + " (maxBranches) of " : "") + Words.paths(differing);
    }

    /** All nodes that differ; or, by S4, as many of them as one answer may go into. */
    private void demandChoice(
            String rule, String kind, SortedSet<String> differing, Set<String> chosen, List<RepairMessage> answer) {
        int max = config.maxBranches();
        if (!differing.containsAll(chosen) || chosen.size() != Math.min(differing.size(), max)) {
            String tree = TreeDrawing.of(config.depth(), letter.to(), held, letter.from(), letter.held());
            broken(clauseOfChoice(rule, differing, chosen), kind + choice(differing), Words.of(answer) + "\n" + tree);
        }
    }

    private String clauseOfChoice(String rule, Set<String> differing, Set<String> chosen) {
        if (!differing.containsAll(chosen)) {
            return rule + ".only-what-differs";
        } else if (differing.size() > config.maxBranches()) {
            return chosen.size() > config.maxBranches() ? "S4.at-most-max-branches" : "S4.no-fewer-than-allowed";
        }
        Set<String> leftOut = new TreeSet<>(differing);
        leftOut.removeAll(chosen);
        boolean empty =
                rule.equals("S3") && Tree.in(leftOut, config.depth(), held).isEmpty();
        return empty ? "S3.empty-buckets-too" : rule + ".all-that-differs";
    }

    private void demandAnswerTo(Buckets buckets, List<RepairMessage> answer) {
        Map<String, Entry> lacking = new TreeMap<>(Tree.in(buckets.buckets(), config.depth(), held));
        lacking.entrySet().removeIf(mine -> {
            Entry theirs = buckets.entries().get(mine.getKey());
            return theirs != null && !mine.getValue().supersedes(theirs);
        });
        if (lacking.isEmpty()) {
            demandSilence("S7.silent-if-nothing-lacks", "no answer, because the Buckets lacks nothing", answer);
        } else if (answer.size() == 1 && answer.get(0) instanceof Entries found) {
            boolean surplus = !lacking.keySet().containsAll(found.entries().keySet());
            demandEntries(
                    surplus ? "S5.only-what-is-lacking" : "S5.all-that-is-lacking",
                    "Entries with ",
                    lacking,
                    found.entries());
        } else {
            broken("S5.all-that-is-lacking", Words.of(new Entries(lacking)), Words.of(answer));
        }
    }

    private void demandMerged(String rule) {
        Map<String, Entry> merged = Tree.merged(held, letter.entries());
        demandEntries(referee.isFor("C3") ? "C3" : rule, letter.to() + " holds ", merged, arrival.after());
    }

    private void demandEntries(String rule, String what, Map<String, Entry> expected, Map<String, Entry> found) {
        if (!expected.equals(found)) {
            broken(rule, what + Words.apart(expected, found), what + Words.apart(found, expected));
        }
    }

    private void demandSilence(String rule, String expected, List<RepairMessage> answer) {
        if (!answer.isEmpty()) {
            broken(rule, expected, Words.of(answer));
        }
    }

    /** An answer that goes into too many nodes or too few is still one that a replica can handle. */
    private void broken(String clause, String expected, String found) {
        RuleBroken broken = new RuleBroken(clause, expected, found);
        if (broken.rule().equals("S4")) {
            referee.note(TASKS.get(broken.rule()), broken);
        } else {
            referee.stop(TASKS.get(broken.rule()), broken);
        }
    }
}
