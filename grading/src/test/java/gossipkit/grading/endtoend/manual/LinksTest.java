package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every link on a page leads to a file, and to a place in it, that exist. */
class LinksTest {

    private static final Path KIT = Checkout.KIT.root();
    private static final Pattern PAGE = Pattern.compile("\\b(exercise|grading|tests)/[\\w/-]+(\\.fr)?\\.md\\b");

    @Test
    void noLinkInTheRepositoryIsBroken() throws IOException {
        assertThat(new Links().brokenIn(KIT)).isEmpty();
    }

    @Test
    @Tag("ci")
    void aHandoutWithoutSwimHasThePagesForAllLabsAndNoBrokenLink(@TempDir Path folder) throws IOException {
        Path handout = handOut("seal", folder);

        assertThat(handout.resolve("exercise/swim")).doesNotExist();
        assertThat(Links.targets(handout.resolve("README.md")))
                .contains(handout.resolve("exercise/docs/GRADING.md"))
                .containsAll(Pages.of(handout).stream().skip(1).toList());
        assertThat(new Links().brokenIn(handout)).isEmpty();
    }

    @Test
    @Tag("weekly")
    void aHandoutOfAllLabsHasNoBrokenLink(@TempDir Path folder) throws IOException {
        assertThat(new Links().brokenIn(handOut("all", folder))).isEmpty();
    }

    @Test
    @Tag("weekly")
    void aHandoutOfOnePageHasNoBrokenLink(@TempDir Path folder) throws Exception {
        Path course = Files.createDirectory(folder.resolve("course"));
        Files.writeString(course.resolve("course.yaml"), "labs: {swim: {rules: page}}");
        new WorkingFolder(folder).kit(0, "handout handout --lab swim --course course");
        Path handout = folder.resolve("handout");

        assertThat(handout.resolve("exercise/swim/RULES.md")).exists();
        assertThat(new Links().brokenIn(handout)).isEmpty();
    }

    @Test
    void theReadmeOrTheIndexLinksToEveryEnglishPageOfTheDocs() throws IOException {
        List<Path> linked = new ArrayList<>(Links.targets(KIT.resolve("README.md")));
        linked.addAll(Links.targets(KIT.resolve("grading/docs/README.md")));
        // Only the comments in older courses lead here.
        linked.add(KIT.resolve("grading/docs/YOUR-COURSE.md"));

        assertThat(Pages.ofManual(KIT).stream().skip(1)).isNotEmpty().isSubsetOf(linked);
    }

    @Test
    void everyPageThatAMessageOrCommentNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path source : mainSources()) {
            PAGE.matcher(Files.readString(source))
                    .results()
                    .map(MatchResult::group)
                    .forEach(named::add);
        }

        // The handout of a project generates this page.
        named.removeIf(KitFolder.GRADING_PAGE::equals);
        assertThat(named)
                .isNotEmpty()
                .allSatisfy(page -> assertThat(KIT.resolve(page)).exists());
    }

    private static List<Path> mainSources() throws IOException {
        Pattern source = Pattern.compile("(\\w+/){1,2}src/main/.*\\.(java|jte|json|yaml|md|txt)");
        try (Stream<Path> files = Files.walk(KIT)) {
            return files.filter(file -> source.matcher(
                                    KIT.relativize(file).toString().replace('\\', '/'))
                            .matches())
                    .toList();
        }
    }

    private static Path handOut(String lab, Path folder) {
        Path handout = folder.resolve("handout");
        KitRun.of("handout", handout, "--lab", lab).ending(0);
        return handout;
    }
}
