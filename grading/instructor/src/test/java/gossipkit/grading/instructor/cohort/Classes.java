package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.Diagrams;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.gradebook.export.ListedNotice;
import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.gradebook.export.MarkScale;
import gossipkit.grading.gradebook.export.MarkSheet;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.instructor.cohort.ClassReport.Setting;
import gossipkit.grading.instructor.cohort.Entry.Sources;
import gossipkit.grading.instructor.cohort.KnownMistakes.KnownMistake;
import gossipkit.grading.report.platform.Reports;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/** Made-up classes: each item has one check, worth all of it, of the rule that is as many places down the list. */
public final class Classes {

    static final KnownMistakes MISTAKES = KnownMistakes.of(List.of(
            new KnownMistake("forgets-leave", "leave does nothing", List.of("leave.check")),
            new KnownMistake("also-forgets-leave", "leave is not announced", List.of("leave.check")),
            new KnownMistake(
                    "half-deaf",
                    "hears nothing",
                    List.of("bootstrap.check", "ping_ack.check", "refutation.check", "leave.check"))));

    private final Gathering gathering = new Gathering(List.of());
    private boolean anonymous;
    private Comments comments = Comments.NONE;

    /** With a submission that fails the checks of those items. */
    Classes with(String name, Item... failed) {
        return with(name, Classes::broken, "class A {}", failed);
    }

    /** With one that tried the bonus too. */
    Classes withBonus(String name, Item... failed) {
        GradeReport base = graded(Outcome.FAILED, Classes::broken, Diagrams.of("sent"), failed);
        List<ItemReport> bonus =
                items(Swim.LAB.bonusItems(), Outcome.FAILED, Classes::broken, Diagrams.of("sent"), failed);
        return with(name, Reports.withBonus(base, bonus, Optional.empty()), "class A {}");
    }

    /** With one of that source, whose failures say that. */
    Classes with(String name, Function<CheckReport, Message> saying, String source, Item... failed) {
        return with(name, graded(Outcome.FAILED, saying, Diagrams.of("sent"), failed), source);
    }

    /** With one of that source that passes all. */
    Classes withSource(String name, String source) {
        return with(name, graded(Outcome.FAILED, Classes::broken, Diagrams.of("sent")), source);
    }

    /** With an untouched starter that has no TODO, and so gives a wrong answer in each check. */
    Classes withStarter(String name) {
        Item[] all = Swim.LAB.exercise().items().toArray(Item[]::new);
        FileSelection files = new FileSelection("A.java", List.of(), List.of(), 0, List.of(), List.of(), true);
        GradeReport report = graded(Outcome.FAILED, Classes::broken, Diagrams.of("sent"), all);
        return with(name, report.withFiles(Optional.of(files)), "class Starter {}");
    }

    Classes commented(Map<String, String> byKey) {
        comments = new Comments(new TreeMap<>(byKey));
        return this;
    }

    /** With one that has no grade. */
    Classes with(String name, Verdict verdict) {
        ItemReport none =
                new ItemReport(Swim.item("leave"), Points.ZERO, List.of(check(Swim.item("leave"), Outcome.NOT_RUN)));
        GradeReport report = report(verdict, Optional.of("nothing in " + name + "\nand more"), List.of(none));
        gathering.add(Entry.of(name, "folder", report, Optional.empty(), OptionalLong.empty()), report);
        return this;
    }

    public Classes with(String name, GradeReport report, String source) {
        Sources sources = gathering.sources(source, List.of(source));
        gathering.add(
                Entry.of(
                        name,
                        "folder of " + Integer.toHexString(name.hashCode()),
                        report,
                        Optional.of(sources),
                        OptionalLong.of(1_250)),
                report);
        return this;
    }

    private static Message broken(CheckReport check) {
        return Messages.broken(check.rules().get(0), "one thing", "another");
    }

    Classes comparedWith(String name, String... texts) {
        gathering.compareWith(name, List.of(texts));
        return this;
    }

    public Classes anonymous() {
        anonymous = true;
        return this;
    }

    ClassReport report() {
        return report(MISTAKES);
    }

    ClassReport report(KnownMistakes mistakes) {
        List<ListedNotice> zeros = gathering.entries().stream()
                .filter(entry -> entry.counts() && !entry.isGraded())
                .map(entry -> new ListedNotice(
                        Optional.of(entry.name()),
                        List.of(entry.name()),
                        Optional.of(Points.ZERO),
                        new Notice(Notice.Kind.ZERO, entry.whyNoGrade())))
                .toList();
        List<MarkRow> rows = gathering.entries().stream()
                .map(entry -> row(entry.name(), Optional.of(entry.score()).filter(_ -> entry.counts()), entry.passed()))
                .toList();
        return report(mistakes, new MarkSheet(List.of(), zeros, rows, MarkScale.PERCENT, MarkSheet.Upload.NONE));
    }

    /** The row of a submission that stands for its author, as in a batch without a roster. */
    static MarkRow row(String name, Optional<Points> mark, boolean passed) {
        MarkRow.Result result = passed ? MarkRow.Result.PASSED : MarkRow.Result.NOT_PASSED;
        return new MarkRow(
                name,
                List.of(),
                List.of(name),
                mark.isPresent() ? result : MarkRow.Result.NO_MARK,
                mark.map(points -> new MarkRow.Given(points, points.toString(), true)),
                BigDecimal.ZERO,
                false,
                "",
                Optional.empty());
    }

    public ClassReport report(MarkSheet marks) {
        return report(MISTAKES, marks);
    }

    private ClassReport report(KnownMistakes mistakes, MarkSheet marks) {
        return ClassReport.of(
                gathering,
                mistakes,
                new Setting(Swim.LAB, "1.0.0", OptionalLong.of(7), "process", anonymous),
                marks,
                comments);
    }

    /** One that has failed the checks of those items, with that outcome and run, and says that. */
    public static GradeReport graded(
            Outcome outcome, Function<CheckReport, Message> saying, Diagram diagram, Item... failed) {
        return report(
                Verdict.GRADED, Optional.empty(), items(Swim.LAB.exercise().items(), outcome, saying, diagram, failed));
    }

    private static List<ItemReport> items(
            List<Item> all, Outcome outcome, Function<CheckReport, Message> saying, Diagram diagram, Item... failed) {
        List<ItemReport> items = new ArrayList<>();
        for (Item item : all) {
            boolean fails = Arrays.asList(failed).contains(item);
            CheckReport check = check(item, fails ? outcome : Outcome.PASSED);
            items.add(new ItemReport(
                    item,
                    fails ? Points.ZERO : Points.of(item.points()),
                    List.of(fails ? said(check, saying.apply(check), diagram) : check)));
        }
        return items;
    }

    /** The same with so many checks in place of each, as many as the kit has. */
    static GradeReport often(GradeReport report, int times) {
        return report(
                report.verdict(),
                report.reason(),
                report.items().stream()
                        .map(item -> new ItemReport(
                                item.item(),
                                item.points(),
                                Collections.nCopies(times, item.checks().get(0))))
                        .toList());
    }

    private static CheckReport check(Item item, Outcome outcome) {
        return new CheckReport(
                item.id() + ".check",
                true,
                false,
                List.of(Swim.LAB.rules().get(Swim.LAB.items().indexOf(item))),
                outcome,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }

    private static CheckReport said(CheckReport check, Message message, Diagram diagram) {
        return new CheckReport(
                check.id(),
                check.essential(),
                false,
                check.rules(),
                check.outcome(),
                check.broken(),
                Optional.of(message),
                List.of(),
                Optional.empty(),
                Optional.of(diagram),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }

    private static GradeReport report(Verdict verdict, Optional<String> reason, List<ItemReport> items) {
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "submission", OptionalLong.of(7), Isolation.NONE),
                verdict,
                reason,
                items,
                "");
    }
}
