package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The numbers of RULES.md that a batch's texts cite. */
final class Citations {

    private static final Pattern CITATION = Pattern.compile("\\brules? (\\d+(?:(?:, | and | to )\\d+)*)");
    private static final List<Integer> RULES = Pattern.compile("(?m)^(\\d+)\\. ")
            .matcher(TextFile.read(Path.of("../docs/RULES.md")))
            .results()
            .map(rule -> Integer.valueOf(rule.group(1)))
            .toList();

    private Citations() {}

    static List<Integer> in(String text) {
        return CITATION.matcher(text)
                .results()
                .flatMap(citation -> Stream.of(citation.group(1).split("\\D+")))
                .map(Integer::valueOf)
                .toList();
    }

    /** The remarks in final.csv, and the notices there and on the screen, that cite no rule or an unknown one. */
    static List<String> missingIn(Listings listings) {
        Stream<String> remarks = Table.cellsOf(listings.out().resolve("final.csv"), "remark").stream()
                .flatMap(row -> Stream.of(row.getFirst().split("check: ")));
        Stream<String> notices = listings.screen().lines().filter(line -> line.matches("(check|no mark for) .+?: .*"));
        return Stream.concat(remarks, notices)
                .filter(text -> !text.isBlank() && (in(text).isEmpty() || !RULES.containsAll(in(text))))
                .toList();
    }
}
