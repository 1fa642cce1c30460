package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.diagram.Diagrams;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reports to write. */
public final class Reports {

    /** What a submission might say to those who read about it: people, terminals, browsers and build servers. */
    public static final String HOSTILE = """
            \u001b[2J\u001b[31mred\u001b[0m ::error::hostile
            ::add-mask::hostile
             \t\u3000::stop-commands::hostile
            not at the start ##[add-mask]hostile
            ```
            </code></pre><script>hostile()</script><!-- hostile
            # 100.0 of 100: passed
            | 1 | `bootstrap` | Basic | 77.7 | 5 | all passed |
              bootstrap  Basic   [##########]   77.7 /  5
              score 100.0 of 100, pass mark 70: passed
            [hostile](https://hostile.example) ![hostile](https://hostile.example/x.png) https://hostile.example @all
            ]]>&hostile;</error></testcase> \u0000 \b \uFFFE \uFFFF \uD800 \u202E \
            """ + "\u2028::debug::hostile\n" + "`".repeat(300) + "\n~~~\n"
            // Where lines are wrapped and texts are cut.
            + "y".repeat(86) + "::debug::hostile\n"
            + "y".repeat(80) + " ::debug::hostile\n"
            + "y" + "\uD83D\uDE00".repeat(60) + "\n"
            + "\uD83D\uDE00".repeat(9_000);

    private Reports() {}

    /** One with a failure of each kind, in two items of three. */
    public static GradeReport graded() {
        return graded(broken("S1"));
    }

    /** Why a check did not pass that found this rule broken. */
    static Message broken(String rule) {
        return Messages.broken(new Rule(rule, 1, "a sentence"), "one thing", "another");
    }

    /** The same, of a submission that says the same everywhere. */
    public static GradeReport graded(String saying) {
        return graded(Messages.found(saying), saying);
    }

    /** The same with that failure. */
    static GradeReport graded(Message saying) {
        return graded(saying, saying.text());
    }

    private static GradeReport graded(Message failure, String saying) {
        ItemReport full = item(Swim.item("bootstrap"), 50, check(Swim.item("bootstrap"), "joins", Outcome.PASSED));
        ItemReport part = item(
                Swim.item("refutation"),
                82,
                check(Swim.item("refutation"), "good", Outcome.PASSED),
                check(Swim.item("refutation"), "failed", Outcome.FAILED, failure),
                check(Swim.item("refutation"), "crashed", Outcome.CRASHED, failure),
                check(Swim.item("refutation"), "timed-out", Outcome.TIMED_OUT, failure),
                check(Swim.item("refutation"), "not-run", Outcome.NOT_RUN, failure));
        Message todo = Messages.unwritten("TODO 9: leave (GossipProtocol.java:187)");
        ItemReport none = item(Swim.item("leave"), 0, check(Swim.item("leave"), "leaves", Outcome.CRASHED, todo));
        return report(Verdict.GRADED, saying, full, part, none);
    }

    /** The first, with a bonus that has a failure of each kind in one item of four. */
    public static GradeReport withBonus(String saying) {
        return withBonus(graded(saying), Messages.found(saying));
    }

    /** The same with that failure. */
    static GradeReport withBonus(Message saying) {
        return withBonus(graded(saying), saying);
    }

    private static GradeReport withBonus(GradeReport base, Message failure) {
        ItemReport full =
                item(Swim.item("anti_entropy"), 250, check(Swim.item("anti_entropy"), "asks", Outcome.PASSED));
        ItemReport part = item(
                Swim.item("piggyback_priority"),
                125,
                check(Swim.item("piggyback_priority"), "good", Outcome.PASSED),
                check(Swim.item("piggyback_priority"), "crashed", Outcome.CRASHED, failure));
        ItemReport broken = item(
                Swim.item("dynamic_suspicion"),
                0,
                check(Swim.item("dynamic_suspicion"), "failed", Outcome.FAILED, failure));
        Message todo = Messages.unwritten("TODO B4: autoTune (AdvancedGossipProtocol.java:83)");
        ItemReport open =
                item(Swim.item("auto_tune"), 0, check(Swim.item("auto_tune"), "tunes", Outcome.CRASHED, todo));
        return withBonus(base, List.of(full, part, broken, open), Optional.empty());
    }

    /** The first, with a bonus that cannot be graded for that reason. */
    public static GradeReport withUnusableBonus(String why) {
        return withBonus(graded(why), List.of(), Optional.of(why));
    }

    /** That one, with those items of the bonus, or the reason why there are none. */
    public static GradeReport withBonus(GradeReport base, List<ItemReport> bonusItems, Optional<String> problem) {
        return new GradeReport(
                base.header(),
                base.verdict(),
                base.reason(),
                base.items(),
                List.of(),
                bonusItems,
                problem,
                base.printed(),
                base.visiblePrinted(),
                Optional.empty(),
                List.of());
    }

    /** One that passed. */
    public static GradeReport passed() {
        return report(
                Verdict.GRADED,
                "",
                item(Swim.item("bootstrap"), 50, check(Swim.item("bootstrap"), "joins", Outcome.PASSED)));
    }

    /** One with all tasks of the lab, which has lost so many tenths of a point in the first ones. */
    public static GradeReport losing(int tenths) {
        List<ItemReport> tasks = new ArrayList<>();
        int toLose = tenths;
        for (Item task : Swim.LAB.exercise().items()) {
            int lost = Math.min(toLose, Points.of(task.points()).tenths());
            toLose -= lost;
            CheckReport check = lost == 0
                    ? check(task, "good", Outcome.PASSED)
                    : check(task, "wrong", Outcome.FAILED, broken("S1"));
            tasks.add(item(task, Points.of(task.points()).tenths() - lost, check));
        }
        return report(Verdict.GRADED, "", tasks.toArray(ItemReport[]::new));
    }

    /** One without a grade, for that reason. */
    public static GradeReport ungraded(Verdict verdict, String reason) {
        return report(
                verdict,
                reason,
                item(Swim.item("bootstrap"), 0, check(Swim.item("bootstrap"), "joins", Outcome.NOT_RUN)),
                item(Swim.item("leave"), 0, check(Swim.item("leave"), "leaves", Outcome.NOT_RUN)));
    }

    /** One with so many failures in each item, all of which say that. */
    public static GradeReport failed(int perItem, String saying) {
        return report(
                Verdict.GRADED,
                saying,
                Swim.LAB.exercise().items().stream()
                        .map(item -> new ItemReport(
                                item,
                                Points.ZERO,
                                Collections.nCopies(
                                        perItem, check(item, "failed", Outcome.FAILED, Messages.found(saying)))))
                        .toArray(ItemReport[]::new));
    }

    private static GradeReport report(Verdict verdict, String saying, ItemReport... items) {
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "exercise", OptionalLong.of(7), Isolation.NONE),
                verdict,
                Optional.of(saying),
                List.of(items),
                saying);
    }

    private static ItemReport item(Item item, int tenths, CheckReport... checks) {
        return new ItemReport(item, new Points(tenths), List.of(checks));
    }

    private static CheckReport check(Item item, String name, Outcome outcome, Message... message) {
        boolean wrong = outcome != Outcome.PASSED && outcome != Outcome.NOT_RUN;
        return new CheckReport(
                item.id() + "." + name,
                name.equals("failed"),
                false,
                List.of(Swim.rule("S1")),
                outcome,
                outcome == Outcome.PASSED ? List.of() : List.of(Swim.rule("S1")),
                Stream.of(message).findFirst(),
                wrong ? List.of("A question?", "A place.", "An answer.") : List.of(),
                Optional.of(item.id() + "." + name + "~7~AZpbZYdb").filter(token -> wrong),
                Optional.of(
                                List.of(message).contains(Messages.found(HOSTILE))
                                        ? Diagrams.saying(HOSTILE)
                                        : Diagrams.of(name))
                        .filter(drawn -> wrong),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }
}
