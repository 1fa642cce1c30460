package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Each lab's debrief has at least three experiments, and their commands print the answers that it shows. */
@ParameterizedClass
@MethodSource("labs")
class DebriefTest {

    private static final int EXPERIMENTS = 3;

    private final Lab lab;
    private final Markdown page;

    DebriefTest(Lab lab) {
        this.lab = lab;
        page = Markdown.read(Checkout.KIT.instructions(lab).resolve("DEBRIEF.md"));
    }

    static List<Lab> labs() {
        return Labs.all();
    }

    @Test
    void hasThreeExperimentsWithAnswersAndLeadsToTheQuiz() {
        assertThat(blocks("sh")).hasSizeGreaterThanOrEqualTo(EXPERIMENTS);
        assertThat(blocks("text")).hasSameSizeAs(blocks("sh"));
        assertThat(page.links()).contains("QUIZ.md");
    }

    @Test
    @Tag("exhaustive")
    void theReferencePrintsEachAnswer() {
        for (int experiment = 0; experiment < blocks("sh").size(); experiment++) {
            String printed = blocks("sh").get(experiment).lines().map(this::run).collect(Collectors.joining());
            List<String> answer = blocks("text")
                    .get(experiment)
                    .lines()
                    .map(DebriefTest::withSingleSpaces)
                    .toList();

            assertThat(withSingleSpaces(printed)).containsSubsequence(answer);
        }
    }

    /** Runs a command with the reference in place of the learner's class. */
    private String run(String command) {
        List<String> words = List.of(command.replace("\"", "").split(" "));
        assertThat(words.get(2)).as(command).isEqualTo(lab.id());
        Object[] arguments = words.subList(1, words.size()).toArray();
        arguments[1] = "solution:" + lab;
        return KitRun.of(arguments).ending(0);
    }

    private List<String> blocks(String language) {
        return page.all(FencedCodeBlock.class).stream()
                .filter(block -> block.getInfo().equals(language))
                .map(FencedCodeBlock::getLiteral)
                .toList();
    }

    private static String withSingleSpaces(String text) {
        return text.replaceAll(" +", " ");
    }
}
