package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.gradebook.ledger.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RulesPageTest {

    @Test
    void eachRuleThatCanBeCitedIsOneNumberedSentence() throws IOException {
        String page = Files.readString(Checkout.path("grading/docs/RULES.md")).replaceAll("\\R +", " ");

        assertThat(Pattern.compile("(?m)^(\\d+)\\. (?!.*\\. ).*\\.$")
                        .matcher(page)
                        .results())
                .map(rule -> Integer.parseInt(rule.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(Rule.values()).map(Rule::number).toList());
    }
}
