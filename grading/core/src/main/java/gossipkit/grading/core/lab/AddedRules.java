package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.course.ActiveCourse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the key {@code addedRules} of {@code course.yaml} on its own. The other keys need the lab's checks, and those
 * name the added rules.
 */
final class AddedRules {

    static final String KEY = "addedRules";

    private static final int SENTENCE_CHARS_MAX = 500;

    private AddedRules() {}

    /** The rules that this text of a {@code course.yaml} adds to the lab, numbered after those of its lab.yaml. */
    static List<Rule> read(String file, String text, Lab lab) {
        Optional<CardNode> all = CardNode.readIfAny(file, text)
                .flatMap(root -> root.below(CourseSettings.LABS, lab.id(), KEY))
                .filter(node -> !node.entriesIfAny().isEmpty());
        if (all.isEmpty()) {
            return List.of();
        }
        if (ActiveCourse.owns(lab.id())) {
            throw all.get().wrongKey("is only for the kit's labs. State the rules of your own lab in its lab.yaml");
        }
        int before = lab.parts().stream().mapToInt(part -> part.rules().size()).sum();
        List<Rule> rules = new ArrayList<>();
        all.get().entries().forEach((id, node) -> {
            requireNewId(id, node, lab);
            rules.add(new Rule(id, before + rules.size() + 1, sentence(node)));
        });
        return rules;
    }

    private static void requireNewId(String id, CardNode node, Lab lab) {
        if (!id.matches("[A-Za-z][A-Za-z0-9]{0,9}")) {
            throw node.wrongKey("cannot be the id of a rule: write up to 10 letters and digits, such as X1");
        }
        if (lab.parts().stream()
                .flatMap(part -> part.rules().stream())
                .map(Rule::id)
                .anyMatch(id::equalsIgnoreCase)) {
            throw node.wrongKey("is a rule of " + lab + " already: choose another id, such as X1");
        }
    }

    private static String sentence(CardNode node) {
        String sentence = node.text().strip().replaceAll("\\s+", " ");
        if (sentence.length() > SENTENCE_CHARS_MAX) {
            throw node.wrong("has more than " + SENTENCE_CHARS_MAX + " characters: split it into several rules");
        }
        return Harmless.line(sentence, SENTENCE_CHARS_MAX);
    }
}
