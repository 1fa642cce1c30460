package gossipkit.grading.core.lab;

import java.util.List;

/**
 * One demand of a rule. A failure names the clause it breaks, so the sentence and hints must suit any check.
 *
 * @param id its rule, a dot and a name: {@code G1.no-duplicate}; or the rule alone, if that has one demand
 * @param hints ordered from a gentle question to nearly the answer
 */
public record Clause(String id, String sentence, List<String> hints) {}
