package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.simulation.Recordings;
import gossipkit.grading.core.fixtures.SwimTrace;
import gossipkit.grading.mutation.fixtures.Browser;
import gossipkit.net.Address;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page in a real browser, with a run of the reference and with a hostile one. */
@Tag("weekly")
class AnimationPageTest {

    private static final String HOSTILE =
            "</script><script>hostile()</script><img src=x onerror=hostile()>\"'` ${hostile()}";

    @TempDir
    static Path folder;

    private static Browser browser;
    private static Path storm;

    @BeforeAll
    static void recordAStorm() throws Exception {
        browser = Browser.start();
        storm = Files.writeString(folder.resolve("storm.html"), Recordings.stormy());
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void startsPausedAndPlays() {
        browser.open(storm);
        settle();
        assertThat(text("#clock")).isEqualTo("0.000 s");
        assertThat(text("#play")).isEqualTo("Play");

        browser.press(Keys.SPACE);
        assertThat(until("film.time > 200")).isTrue();
        browser.find("#play").click();
        settle();

        assertThat(text("#play")).isEqualTo("Play");
        assertThat(browser.find("#ring").getDomAttribute("data-draw-millis")).matches("\\d+\\.\\d\\d( \\d+\\.\\d\\d)+");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void itOpensWithARunningSeedAndAFewLines() {
        open("");

        assertThat(text("#view")).doesNotContain("not joined yet");
        assertThat(text("#now")).containsOnlyOnce("running").containsOnlyOnce("send SyncRequest to node1");
    }

    @Test
    void noTwoSignsOfALegendDifferOnlyInColour() {
        open("");

        for (String legend : List.of("#legend-members", "#legend-messages")) {
            assertThat(browser.all(legend + " b"))
                    .map(sign -> sign.getDomProperty("innerHTML"))
                    .hasSizeGreaterThan(3)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void itEndsAtTheEnd() {
        open("#t=59.9&speed=20");
        browser.find("#play").click();

        assertThat(until("!film.playing && film.time === 60000")).isTrue();
        settle();
        assertThat(text("#clock")).isEqualTo("60.000 s");
        assertThat(text("#round")).isEqualTo("round 60 of 60");
    }

    @Test
    void itsMarksLeadToWhatWasDone() {
        open("");
        jump("crash: node3, node17, node42");

        assertThat(text("#clock")).isEqualTo("10.000 s");
        assertThat(text("#view")).contains("crashed 3 node3, node17, node42");
        assertThat(text("#now")).contains("crash: node3, node17, node42", "node3, node17, node42: crashed");

        jump("leave: node8");
        // node3 is back.
        assertThat(text("#view")).contains("crashed 2 node17, node42", "left 1 node8");
    }

    @Test
    void timeGoesBackToWhatWasTrueThen() {
        open("#t=9.5");
        String before = text("#view") + browser.run("return film.cluster.held.join() + film.cluster.link.join()");
        go("film.seek(60000)");
        go("film.seek(20000)");
        go("film.seek(9500)");

        assertThat(text("#view") + browser.run("return film.cluster.held.join() + film.cluster.link.join()"))
                .isEqualTo(before);
    }

    @Test
    void aPinnedMemberShowsWhatItHolds() {
        open("#t=9.9&member=node1");
        assertThat(text("#view-title")).isEqualTo("What node1 believes");
        assertThat(text("#view")).contains("DEAD 0 ");

        go("film.seek(38000)");
        assertThat(text("#view")).containsPattern("DEAD \\d+ node3, ").containsPattern("wrong \\d+ ");
        assertThat(browser.find("#legend-view").isDisplayed()).isTrue();
        assertThat(browser.find("#legend-members").isDisplayed()).isFalse();

        browser.press(Keys.ESCAPE);
        settle();
        assertThat(text("#view-title")).isEqualTo("The whole cluster");
    }

    @Test
    void allViewsAreRightAgainAfterABadDay() throws Exception {
        Path badDay = Files.writeString(folder.resolve("bad-day.html"), Recordings.scenario("storm"));
        open(badDay, "#t=50");
        // node5 crashed and started anew: it never heard of node6, which was dead by then.
        go("const { informed, sampleMillis } = film.charts;"
                + "film.seek(sampleMillis * informed.findIndex(({ good, whole }, i) => i * sampleMillis > 50000"
                + " && good === whole))");
        assertThat(text("#right-now")).isEqualTo("100.0 %");

        go("location.hash += '&member=node5'");
        assertThat(text("#view")).contains("nothing heard", "node6", "wrong 0", "out of date 0");
    }

    /** One member hears of another, suspects it, and believes it dead; then that one crashes. */
    @Test
    void theCurvesCountWhatIsRightSuspectedAndWronglyBelievedDead() throws IOException {
        MemberId a = new MemberId("a");
        MemberId b = new MemberId("b");
        GossipMessage hello = new GossipMessage.Gossip(List.of());
        List<TraceEvent> events = List.of(
                SwimTrace.sent(100, 1, a, Optional.of(b), hello),
                SwimTrace.sent(100, 2, b, Optional.of(a), hello),
                new TraceEvent.Lost(100, 2, "loss"),
                SwimTrace.changed(1_005, a, b, Optional.empty(), MemberState.ALIVE),
                SwimTrace.changed(2_000, a, b, Optional.empty(), MemberState.SUSPECT),
                SwimTrace.changed(3_000, a, b, Optional.empty(), MemberState.DEAD),
                SwimTrace.crashed(4_000, b));
        open(Files.writeString(folder.resolve("two.html"), Recordings.page("two", events, List.of())), "");

        String figures = "const each = Math.round(1000 / film.charts.sampleMillis);"
                + " const at = (values) => [0, 1, 2, 3, 4, 5].map((second) => values[second * each + 1]).join();"
                + " const { informed, curves, sent, lost } = film.charts;"
                + " return [informed.map(({ whole }) => whole), informed.map(({ good }) => good), ...curves].map(at)"
                + ".concat(sent.join(), lost.join()).join('; ')";
        assertThat(browser.run(figures))
                .isEqualTo(
                        "0,2,2,2,1,1; 0,1,0,0,1,1; 0,0,1,0,0,0; 0,0,1,0,0,0; 0,0,0,1,0,0; 2,0,0,0,0,0,0; 1,0,0,0,0,0,0");

        // Between two samples, the figure beside a curve is still that of the moment.
        go("film.seek(1004)");
        assertThat(text("#right-now")).isEqualTo("0.0 %");
        go("film.seek(1005)");
        assertThat(text("#right-now")).isEqualTo("50.0 %");
    }

    @Test
    void theRingIsPointedAtAndPressed() {
        open("#t=20");
        String ofNode1 = "const { ring } = film, { left, top } = ring.canvas.getBoundingClientRect();"
                + "const at = { bubbles: true, clientX: left + ring.width / 2 + ring.places[0].x + 2,"
                + " clientY: top + ring.height / 2 + ring.places[0].y + 2 };";
        go(ofNode1 + "ring.canvas.dispatchEvent(new PointerEvent('pointermove', at))");
        assertThat(text("#view-title")).isEqualTo("What node1 believes");

        go(ofNode1 + "ring.canvas.dispatchEvent(new MouseEvent('click', at));"
                + "ring.canvas.dispatchEvent(new PointerEvent('pointerleave'))");
        assertThat(text("#view-title")).isEqualTo("What node1 believes");
        assertThat((String) browser.run("return location.hash")).isEqualTo("#t=20.000&speed=1&member=node1");
    }

    @Test
    void aChartIsPressedToGoThere() {
        open("");
        browser.find("#curve").click();
        settle();

        assertThat(((Number) browser.run("return film.time")).doubleValue()).isBetween(29_800.0, 30_200.0);
        assertThat(browser.find("#time").getDomAttribute("aria-valuetext")).isEqualTo(text("#clock"));
    }

    @Test
    void membersAreReachedWithTheKeyboard() {
        open("#t=20");
        browser.run("document.querySelector('#members button').focus()");
        browser.press(Keys.ARROW_RIGHT);
        browser.press(Keys.ARROW_RIGHT);
        settle();

        assertThat((String) browser.run("return document.activeElement.ariaLabel"))
                .isEqualTo("node3, crashed");
        assertThat(text("#view-title")).isEqualTo("What node3 believes");
        browser.press(Keys.ENTER);
        settle();
        assertThat((String) browser.run("return location.hash")).endsWith("&member=node3");
    }

    @Test
    void keysStepFromEventToEventAndFromRoundToRound() {
        open("#t=20");
        browser.press(Keys.chord(Keys.SHIFT, Keys.ARROW_RIGHT));
        settle();
        assertThat(text("#clock")).isEqualTo("21.000 s");

        browser.press(Keys.ARROW_RIGHT);
        settle();
        String next = text("#clock");
        assertThat(text("#now")).startsWith(next + " ").containsPattern("sends|arrives|lost|holds");
        browser.press(Keys.ARROW_RIGHT);
        browser.press(Keys.ARROW_LEFT);
        settle();
        assertThat(text("#clock")).isEqualTo(next);

        browser.press("n");
        settle();
        assertThat(text("#clock")).isEqualTo("40.000 s");
        browser.press("p");
        settle();
        assertThat(text("#clock")).isEqualTo("15.000 s");
        assertThat(browser.find("#cut-off").isDisplayed()).isTrue();
    }

    @Test
    void aLinkSharesWhatIsSeen() {
        open("#t=25.2&speed=0.5&member=node25");

        assertThat(text("#clock")).isEqualTo("25.200 s");
        assertThat(browser.find("#speed").getDomProperty("value")).isEqualTo("0.5");
        assertThat(text("#view-title")).isEqualTo("What node25 believes");

        go("location.hash = '#t=1.005'");
        settle();
        assertThat(text("#clock")).isEqualTo("1.005 s");
        assertThat(text("#view-title")).isEqualTo("The whole cluster");

        open("#t=nonsense&speed=-3&member=%zz");
        assertThat(text("#clock")).isEqualTo("0.000 s");
    }

    @Test
    void theRingIsDrawnBeforeTheBrowserPaintsItInItsNewSize() {
        open("#t=20");
        // The page's own observer comes first, and then nothing more before the browser paints.
        Object drawn = browser.run("const { canvas, pen } = film.ring;"
                + "document.querySelector('main').style.width = '700px';"
                + "return new Promise(done => new ResizeObserver(() => done(pen"
                + "  .getImageData(0, 0, canvas.width, canvas.height).data.some(part => part > 0))).observe(canvas))");

        assertThat(drawn).isEqualTo(true);
    }

    @Test
    void ticksAreRoundHoweverShortTheRun() {
        open("");
        assertThat(ticks(999, 10)).startsWith("0 s, 0.1 s, 0.2 s, 0.3 s").endsWith(", 0.9 s");
        assertThat(ticks(60_000, 15)).startsWith("0 s, 5 s, 10 s").endsWith(", 60 s");
        assertThat(ticks(0, 15)).isEqualTo("0 s");
    }

    private static String ticks(long end, int ticksMax) {
        return (String) browser.run(
                "return ticksOf(arguments[0], arguments[1]).map(tick => tick.text).join(', ')", end, ticksMax);
    }

    @Test
    void itsNotesAreOnThePage() {
        open("");
        assertThat(text(".about")).contains("a note of the run");
    }

    @Test
    void nothingThatASubmissionSaysGetsOut() throws IOException {
        MemberId member = new MemberId(HOSTILE);
        MemberUpdate update = new MemberUpdate(
                member, MemberState.ALIVE, 0, Address.parse("10.0.0.1:1"), Map.of(HOSTILE, HOSTILE + "\u202e"));
        List<TraceEvent> events = List.of(
                SwimTrace.called(0, member, "updateMetadata(\"" + HOSTILE + "\")"),
                SwimTrace.sent(1, 1, member, Optional.of(member), new GossipMessage.Gossip(List.of(update))),
                new TraceEvent.Lost(1, 1, HOSTILE),
                SwimTrace.changed(1, member, new MemberId("b"), Optional.empty(), MemberState.DEAD),
                SwimTrace.noted(1, Optional.of(member), "partition " + HOSTILE));
        Path page =
                Files.writeString(folder.resolve("hostile.html"), Recordings.page(HOSTILE, events, List.of(HOSTILE)));

        browser.open(page, "#t=0.001&member=b", 360, "dark");
        settle();

        assertThat(browser.all("img, body script:not(:last-of-type):not(#run)")).isEmpty();
        assertThat(text("h1")).isEqualTo(HOSTILE);
        assertThat(text("#now")).contains("sends Gossip", "is lost: </script><script>hostile()");
        assertThat(browser.consoleErrors()).isEmpty();
        assertThat(browser.sidewaysScroll()).isZero();
    }

    @Test
    void anEmptyRunIsAPageToo() throws IOException {
        browser.open(Files.writeString(folder.resolve("empty.html"), Recordings.page("nothing", List.of(), List.of())));
        settle();

        assertThat(text("#clock")).isEqualTo("0.000 s");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void asksNothingOfAnyNetworkAndComplainsOfNothing() {
        browser.open(storm);
        settle();

        assertThat(browser.requests()).containsExactly(storm.toUri().toString());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void isAccessibleInLightAndInDark() {
        for (String scheme : List.of("light", "dark")) {
            for (String member : List.of("", "&member=node25")) {
                browser.open(storm, "#t=30" + member, 1_280, scheme);
                settle();
                assertThat(browser.violations()).as(scheme + member).isEmpty();
            }
        }
    }

    @Test
    void neverScrollsSideways() {
        for (int width : List.of(360, 768, 1_600)) {
            browser.open(storm, "#t=30&member=node25", width, "light");
            settle();
            assertThat(browser.sidewaysScroll()).as(width + " pixels").isZero();
        }
    }

    private static void open(String fragment) {
        open(storm, fragment);
    }

    private static void open(Path page, String fragment) {
        browser.open(page, fragment, 1_280, "light");
        settle();
    }

    private static void jump(String mark) {
        browser.all("#jumps button").stream()
                .filter(button -> button.getText().contains(mark))
                .findFirst()
                .ifPresentOrElse(WebElement::click, () -> {
                    throw new AssertionError("no mark " + mark);
                });
        settle();
    }

    private static void go(String script) {
        browser.run(script);
        settle();
    }

    /** Lets the browser draw what has changed. */
    private static void settle() {
        browser.run("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done())))");
    }

    /** Waits until that is so. */
    private static boolean until(String condition) {
        return (Boolean) browser.run("return new Promise(done => { const look = () => " + condition
                + " ? done(true) : requestAnimationFrame(look); look(); })");
    }

    private static String text(String css) {
        return browser.run("return document.querySelector(arguments[0]).innerText", css)
                .toString()
                .replaceAll("\\s+", " ")
                .strip();
    }
}
