package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Flaw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstPageReviewTest {

    private static final Lab BY_PAGE = Labs.flagship().byPage().orElseThrow();

    @Test
    void eachCheckThatRunsByThePageQuotesItAndCitesNoRule() {
        assertThat(FirstPageReview.review(KitFolder.find(), BY_PAGE).flaws()).isEmpty();
    }

    @Test
    void aSentenceThatOnlyTheDetailsHaveIsNoQuote(@TempDir Path folder) throws IOException {
        String sentence = "Each Ping carries queued claims";
        String readme = Files.readString(KitFolder.find().instructions(BY_PAGE).resolve("README.md"));
        KitFolder kit = new KitFolder(folder);
        Files.writeString(
                Files.createDirectories(kit.instructions(BY_PAGE)).resolve("README.md"),
                readme.replaceAll(sentence.replace(" ", "\\s+"), "Pings have news") + sentence);

        assertThat(FirstPageReview.review(kit, BY_PAGE).flaws())
                .map(Flaw::text)
                .contains("fanout_limit.a-tick-in-a-big-cluster-stays-within-the-fanout must quote README.md, whose"
                        + " first page does not say \"" + sentence + "\"");
    }
}
