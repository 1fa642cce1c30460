package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whom the outputs of one batch list. Except in final.csv, a learner appears once for each notice. */
record Listings(String screen, Path out) {

    private static final int SHOWN_OF_A_KIND = 10;

    List<String> onScreen() {
        return find("(?m)^(?:check|no mark for) (.+?): ", screen);
    }

    List<String> onPage() throws IOException {
        List<String> lists =
                find("(?s)<dl class=\"entries notices\"(.*?)</dl>", Files.readString(out.resolve("class.html")));
        return find("<dt[^>]*>\\s*(?:<a [^>]*>)?([^<]*)", String.join("", lists));
    }

    List<String> inTable() {
        return Table.cellsOf(out.resolve("final.csv"), "learner", "final", "remark").stream()
                .filter(row ->
                        List.of("", "0.0").contains(row.get(1)) || row.get(2).contains("check: "))
                .map(row -> row.get(0))
                .toList();
    }

    /** Those with a notice that asks the teacher to check something. */
    List<String> doubted() {
        return Table.cellsOf(out.resolve("final.csv"), "learner", "remark").stream()
                .filter(row -> row.get(1).contains("check: "))
                .map(row -> row.get(0))
                .toList();
    }

    void assertAllAgreeWithClassJson() throws IOException {
        List<String> all = new ArrayList<>();
        List<String> shown = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        Map<String, String> marks = new HashMap<>();
        Table.cellsOf(out.resolve("final.csv"), "learner", "final").forEach(row -> marks.put(row.get(0), row.get(1)));
        for (JsonNode notice :
                new JsonMapper().readTree(out.resolve("class.json").toFile()).required("notices")) {
            String who = notice.required("who").asString();
            all.add(who);
            assertThat(notice.required("mark").asString("")).as(who).isEqualTo(marks.get(who));
            if (counts.merge(notice.required("kind").asString(), 1, Integer::sum) <= SHOWN_OF_A_KIND) {
                shown.add(who);
                assertThat(screen)
                        .contains(
                                who + ": " + notice.required("text").asString(),
                                notice.required("remedy").asString());
            }
        }
        assertThat(onPage()).as("class.html").isEqualTo(all);
        assertThat(inTable()).as("final.csv").hasSameElementsAs(all);
        assertThat(onScreen()).as(screen).isEqualTo(shown);
        assertThat(find("(?m)^(?:check|no mark for) .*\\R\\.\\.\\. and (\\d+) more", screen).stream()
                        .mapToInt(Integer::parseInt)
                        .sum())
                .as(screen)
                .isEqualTo(all.size() - shown.size());
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
