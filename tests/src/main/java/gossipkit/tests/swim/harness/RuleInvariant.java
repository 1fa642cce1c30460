package gossipkit.tests.swim.harness;

import gossipkit.sim.Invariant;
import gossipkit.sim.Step;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.CheckStep;
import gossipkit.tests.RuleBroken;
import java.util.Optional;
import java.util.function.Function;

/** A rule that has to hold at every step of a simulation. */
public final class RuleInvariant implements Invariant<MembershipProtocol> {

    private final String rule;
    private final String expected;
    private final Function<SwimStep, Optional<String>> found;
    private final boolean symptom;
    private final boolean blamesStep;

    /**
     * @param rule the rule, or a clause of it
     * @param expected what it demands at every step
     * @param found what is there instead, if a step breaks it
     */
    public RuleInvariant(String rule, String expected, Function<SwimStep, Optional<String>> found) {
        this(rule, expected, found, false, true);
    }

    private RuleInvariant(
            String rule,
            String expected,
            Function<SwimStep, Optional<String>> found,
            boolean symptom,
            boolean blamesStep) {
        this.rule = rule;
        this.expected = expected;
        this.found = found;
        this.symptom = symptom;
        this.blamesStep = blamesStep;
    }

    /** The same, where a step that breaks it is the symptom of a classic mistake. */
    public RuleInvariant asSymptom() {
        return new RuleInvariant(rule, expected, found, true, blamesStep);
    }

    /** The same for a deadline. The step that notices a missed one need not be at fault. */
    RuleInvariant asDeadline() {
        return new RuleInvariant(rule, expected, found, symptom, false);
    }

    RuleBroken failure(String sentence) {
        RuleBroken broken = new RuleBroken(rule, expected, sentence);
        RuleBroken failure = symptom ? broken.asSymptom() : broken;
        return blamesStep ? CheckStep.lastCall().blame(failure) : failure;
    }

    @Override
    public String name() {
        return rule + ": " + expected;
    }

    @Override
    public Optional<String> brokenBy(Step<MembershipProtocol> step) {
        return found.apply(SwimStep.of(step));
    }

    /** The rule. */
    public String rule() {
        return RuleBroken.ruleOf(rule);
    }

    /** What it demands at every step. */
    public String expected() {
        return expected;
    }
}
