package gossipkit.grading.cluster.experiment;

import gossipkit.grading.core.base.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The page {@code exercise/swim/NUMBERS.md}: what is said of gossip in numbers, and what was measured. */
public final class NumbersPage {

    private static final String WHY_HEAD = "\n## Why some do not hold\n";

    private NumbersPage() {}

    /**
     * The page in Markdown.
     *
     * @param results all claims, measured on the same number of seeds
     */
    public static String of(List<ClaimResult> results) {
        int seeds = results.get(0).figures().runs();
        return Resource.text(NumbersPage.class, "numbers-page.txt").formatted(seeds)
                + results.stream().map(NumbersPage::row).collect(Collectors.joining())
                + "\n"
                + ClaimsText.counts(results)
                + ".\n"
                + WHY_HEAD
                + reasons(results);
    }

    /** Claims that fail for the same reason share a paragraph. */
    private static String reasons(List<ClaimResult> results) {
        Map<String, List<ClaimResult>> byReason = results.stream()
                .filter(result -> result.finding() != Finding.HOLDS)
                .collect(
                        Collectors.groupingBy(result -> result.claim().why(), LinkedHashMap::new, Collectors.toList()));
        return byReason.entrySet().stream()
                .map(reason -> paragraph(reason.getKey(), reason.getValue()))
                .collect(Collectors.joining());
    }

    private static String row(ClaimResult result) {
        Claim claim = result.claim();
        return List.of(
                        claim.sentence(),
                        claim.source(),
                        claim.measured(),
                        result.claimedText(),
                        result.figuresText(),
                        result.finding().label())
                .stream()
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String paragraph(String why, List<ClaimResult> results) {
        String claims = results.stream()
                .map(result -> "**" + result.claim().sentence() + "** It "
                        + result.finding().label() + ": " + result.figuresText() + ".")
                .collect(Collectors.joining("\n"));
        return "\n" + claims + "\n" + why + "\n";
    }
}
