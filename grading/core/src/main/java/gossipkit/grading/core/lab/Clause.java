package gossipkit.grading.core.lab;

import java.util.List;

/**
 * One demand of a rule. A finding names its clause, so these words fit whichever check made the run.
 *
 * @param id its rule, a dot and a name: {@code G1.no-duplicate}; or the rule alone, if that has one demand
 * @param sentence what it demands
 * @param hints from a question to nearly the answer
 */
public record Clause(String id, String sentence, List<String> hints) {}
