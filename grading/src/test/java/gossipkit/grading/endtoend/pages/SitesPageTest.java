package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.mutation.fixtures.Browser;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of a run with data centres, in a real browser. */
@Tag("ci")
class SitesPageTest {

    @Test
    void eachSiteHasARingOfItsOwnOnWhichMembersCanBeChosen(@TempDir Path folder) {
        Path page = folder.resolve("sites.html");
        String run =
                "simulate solution --sites a=5,b=3,c=1 --topology pools --partition node3,b@4s..9s --for 9s --html";
        KitRun.of(Stream.concat(Stream.of(run.split(" ")), Stream.of(page)).toArray())
                .ending(0);

        try (Browser browser = Browser.start()) {
            browser.open(page, "#t=6&member=node7", 1_280, "light");

            assertThat(browser.run("""
                    film.draw();
                    const { places, sites, radius, width, height } = film.ring;
                    const within = (place, { centre }) => Math.hypot(place.x - centre.x, place.y - centre.y) < radius + 1;
                    return places.map((place) => sites.filter((site) => within(place, site)).map((site) => site.name)
                        + film.ring.memberAt(width / 2 + place.x, height / 2 + place.y)).join(" ");
                    """)).isEqualTo("a0 a1 a2 a3 a4 b5 b6 b7 c8");
            assertThat(browser.find("#legend-messages").getText()).contains("bridge", "slow pool");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }
}
