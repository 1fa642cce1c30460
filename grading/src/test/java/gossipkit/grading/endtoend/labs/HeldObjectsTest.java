package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory that no call shows is counted, with the same result at home and in a batch. */
@Tag("ci")
class HeldObjectsTest {

    private static final String IS_OVER = "private boolean isOver(Rumour rumour) {";
    private static final BothIsolations BOTH = new BothIsolations();

    @AfterAll
    static void close() {
        BOTH.close();
    }

    /** The failed checks of the reference, if it also has that field and runs that statement for each rumour. */
    private static List<String> failedChecks(String field, String statement) throws Ungradable {
        return failedChecks(BOTH.referenceBut("rumour", IS_OVER, field + IS_OVER + statement), "expire");
    }

    private static List<String> failedChecks(SubjectSources sources, String task) throws Ungradable {
        return BOTH.grade(sources, Optional.of(task)).allItems().stream()
                .flatMap(item -> item.checks().stream())
                .filter(check -> !check.passed())
                .map(CheckReport::id)
                .toList();
    }

    @Test
    void idsThatAreKeptForEverBreakE2() throws Ungradable {
        assertThat(failedChecks("private final Set<String> ids = new java.util.HashSet<>();", "ids.add(rumour.id());"))
                .containsExactly("expire.nothing-is-kept-of-what-is-over");
    }

    @Test
    void aStaticFieldCountsToo() throws Ungradable {
        assertThat(failedChecks("static final StringBuilder LOG = new StringBuilder();", "LOG.append(rumour.id());"))
                .containsExactly("expire.nothing-is-kept-of-what-is-over");
    }

    @Test
    @Tag("weekly")
    void relaysThatAreRememberedBreakP8() throws Ungradable {
        String handle = "public List<GossipAction> handleMessage(Address from, GossipMessage message) {";
        String field = "private final List<GossipMessage> requests = new java.util.ArrayList<>();";
        String keep = "if (message instanceof GossipMessage.PingReq) { requests.add(message); }";
        SubjectSources sources = BOTH.referenceBut("swim", handle, handle + keep);
        TreeMap<String, String> files = new TreeMap<>(sources.files());
        files.compute(Swim.FILE, (file, text) -> text.substring(0, text.lastIndexOf('}')) + field + "}");

        assertThat(failedChecks(Swim.sources(sources.name(), files), "ping_ack"))
                .containsExactly("ping_ack.nothing-is-kept-of-pings-that-are-over");
    }

    @Test
    void aFieldThatDoesNotGrowCostsNothing() throws Ungradable {
        assertThat(failedChecks("private Rumour last;", "last = rumour;")).isEmpty();
    }
}
