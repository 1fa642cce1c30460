package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.pages.GeneratedCohort.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.firefox.FirefoxDriver;
import org.openqa.selenium.firefox.FirefoxOptions;
import org.openqa.selenium.firefox.GeckoDriverService;

/** Firefox has its own rules for the storage, the forms and the downloads of a page that it opens from a file. */
@Tag("weekly")
class FirefoxCommentsTest {

    private static final int INTO_CHOSEN_FOLDER = 2;
    private static final String PERSONAL = "Sch\u00f6n, \"almost\".\nSee me <b>today";
    private static final String SHARED = "Check your arguments first.";
    private static final String OF_GROUP = ".shared > li:first-child textarea";

    @TempDir
    private Path folder;

    private Path downloads;
    private FirefoxDriver firefox;

    @BeforeEach
    void start() throws IOException {
        downloads = Files.createDirectory(folder.resolve("downloads"));
        FirefoxOptions options = new FirefoxOptions()
                .setBinary(Programs.require("firefox-esr", "firefox"))
                .addArguments("--headless", "--width=1280", "--height=900")
                .addPreference("network.dns.disabled", true)
                .addPreference("browser.download.folderList", INTO_CHOSEN_FOLDER)
                .addPreference("browser.download.dir", downloads.toString());
        GeckoDriverService service = new GeckoDriverService.Builder()
                .usingDriverExecutable(Programs.require("geckodriver").toFile())
                .build();
        firefox = new FirefoxDriver(service, options);
    }

    @AfterEach
    void quit() {
        if (firefox != null) {
            firefox.quit();
        }
    }

    @Test
    void typedCommentsSurviveAReloadAndReachTheReport() throws Exception {
        GeneratedCohort cohort = new GeneratedCohort(folder, 20);
        cohort.batch("out", "--roster worksheet.csv");
        String submission = cohort.with(Story.PASSES).getFirst().submission();
        String own = "textarea[data-check='submission: " + submission + "']";
        firefox.get(folder.resolve("out/class.html").toUri().toString());
        firefox.executeScript("document.querySelectorAll('details').forEach(details => details.open = true)");
        find(own).sendKeys(PERSONAL);
        find(OF_GROUP).sendKeys(SHARED);

        firefox.navigate().refresh();

        assertThat(Stream.of(own, OF_GROUP).map(css -> find(css).getDomProperty("value")))
                .containsExactly(PERSONAL, SHARED);
        assertThat(firefox.findElements(By.className("draft"))).hasSize(2).allMatch(WebElement::isDisplayed);

        download();
        cohort.batch("out", "--roster worksheet.csv --comments downloads/comments.csv");
        firefox.navigate().refresh();

        assertThat(firefox.findElements(By.className("draft"))).isEmpty();
        assertThat(find(OF_GROUP).getDomProperty("value")).isEqualTo(SHARED);
        firefox.get(find("tr:has(" + own + ") .name a").getDomProperty("href"));
        assertThat(find(".comment").getText()).isEqualTo(PERSONAL);
    }

    /** Firefox makes an empty file at once, and replaces it when the download is complete. */
    private void download() throws IOException, InterruptedException {
        Path file = downloads.resolve("comments.csv");
        try (WatchService watch = downloads.getFileSystem().newWatchService()) {
            downloads.register(watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
            find("#save-comments").click();
            while (file.toFile().length() == 0) {
                WatchKey change = watch.poll(2, TimeUnit.MINUTES);
                assertThat(change).as("the download").isNotNull();
                change.pollEvents();
                change.reset();
            }
        }
    }

    private WebElement find(String css) {
        return firefox.findElement(By.cssSelector(css));
    }
}
