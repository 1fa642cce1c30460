package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What of a report its readers may see. Points and outcomes are the same in every view.
 *
 * @param hiddenChecks whether hidden checks are told like all others; otherwise each is {@code ITEM.hidden-1} and so
 *     on, with its outcome and nothing else, not even what the submission printed in it
 * @param seed whether the seed is told, and all that it could be read from: tokens and the headers of diagrams
 */
public record LearnersView(boolean hiddenChecks, boolean seed) {

    /** The report with nothing in it that its readers are not to see. */
    public GradeReport of(GradeReport report) {
        GradeReport redacted = hiddenChecks ? report : report.redacted(problem -> redact(problem, report));
        GradeReport named = redacted.with(
                report.items().stream().map(task -> of(task, report.lab())).toList(),
                report.bonusItems().stream().map(task -> of(task, report.lab())).toList());
        return seed ? named : named.with(report.header().withoutSeed()).withEachCheck(CheckReport::withoutSeed);
    }

    /** A hidden check that breaks down may quote its arguments, or the submission's answer. */
    private static String redact(String problem, GradeReport report) {
        Stream<String> hidden = report.allChecks().filter(CheckReport::hidden).map(CheckReport::id);
        if (report.bonusProblem().isPresent()) {
            // Such a report does not list the checks of the bonus.
            hidden = CheckCatalogue.of(report.lab()).bonus().stream()
                    .filter(CheckInfo::hidden)
                    .map(CheckInfo::id);
        } else if (report.verdict() != Verdict.GRADER_ERROR) {
            return problem;
        }
        return hidden.anyMatch(id -> problem.contains(id + " "))
                ? "a hidden check could not be completed. The instructor can see why with kit grade --show-hidden"
                : problem;
    }

    private ItemReport of(ItemReport item, Lab lab) {
        List<CheckReport> checks = new ArrayList<>();
        List<String> advice = new ArrayList<>();
        int hidden = 0;
        for (CheckReport check : item.checks()) {
            boolean unnamed = check.hidden() && !hiddenChecks;
            // The pass depends on the added rules, which the instructions state anyway.
            CheckReport shown = unnamed ? check.unnamed(name(item.item(), ++hidden), lab.addedRules()) : check;
            checks.add(shown);
            if (item.isAdvice(check)) {
                advice.add(shown.id());
            }
        }
        return new ItemReport(item.item(), item.points(), checks, item.dropped(), advice);
    }

    /** What a check is called in this view, for those that are not called by their ids. */
    public Map<String, String> names(CheckCatalogue catalogue) {
        Map<String, String> names = new TreeMap<>();
        Map<Item, Integer> hidden = new TreeMap<>();
        catalogue.checks().stream()
                .filter(check -> check.hidden() && !hiddenChecks)
                .forEach((CheckInfo check) ->
                        names.put(check.id(), name(check.item(), hidden.merge(check.item(), 1, Integer::sum))));
        return names;
    }

    /** The hidden check that learners know by that name. */
    public static Optional<CheckInfo> hiddenCheck(String name, CheckCatalogue catalogue) {
        Map<String, String> names = new LearnersView(false, false).names(catalogue);
        return catalogue.checks().stream()
                .filter(check -> name.equals(names.get(check.id())))
                .findFirst();
    }

    public static boolean isNameOfHiddenCheck(String name) {
        return name.matches(".+\\.hidden-\\d+");
    }

    private static String name(Item item, int number) {
        return item.id() + ".hidden-" + number;
    }
}
