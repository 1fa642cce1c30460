package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines that the instructions give for shuffling a list work in a learner's class. */
class ShuffleExampleTest {

    private static final Address HOME = new Address("node1", 7946);
    private static final int PERMUTATIONS = 6;
    private static final int SEEDS = 200;

    @TempDir
    private Path folder;

    @Test
    void shufflesWithTheGivenRandomNumbers() throws IOException, Ungradable {
        Files.writeString(folder.resolve("GossipProtocol.java"), starterThatShuffles());
        Set<List<GossipAction>> orders = new HashSet<>();
        try (LoadedSubject subject = new Subjects(KitFolder.find()).load(folder.toString())) {
            for (long seed = 0; seed < SEEDS; seed++) {
                List<GossipAction> order = shuffled(subject, seed);
                assertThat(order).hasSize(3).doesNotHaveDuplicates().isEqualTo(shuffled(subject, seed));
                orders.add(order);
            }
        }
        assertThat(orders).hasSize(PERMUTATIONS);
    }

    /** The starter, whose {@code tick} returns three timers in the order of a shuffled list. */
    private static String starterThatShuffles() throws IOException {
        String shuffle = Markdown.read(Path.of("../exercise/swim/README.md")).all(FencedCodeBlock.class).stream()
                .map(FencedCodeBlock::getLiteral)
                .filter(code -> code.contains("Collections.shuffle"))
                .findFirst()
                .orElseThrow();
        return Files.readString(KitFolder.find().exercise(Swim.LAB).resolve("GossipProtocol.java"))
                .replace("import java.util.List;", "import java.util.*;")
                .replace(
                        "throw new UnsupportedOperationException(\"TODO 2: tick\");",
                        "List<String> order = new ArrayList<>(List.of(\"a\", \"b\", \"c\"));" + shuffle
                                + "return order.stream().<GossipAction>map(name ->"
                                + " new GossipAction.ScheduleTimer(name, config.probeTimeout())).toList();");
    }

    private static List<GossipAction> shuffled(LoadedSubject subject, long seed) {
        return subject.instances()
                .makeAs(
                        MembershipProtocol.class,
                        new MemberId("node1"),
                        HOME,
                        GossipConfig.defaults(),
                        new SplittableRandom(seed),
                        InstantSource.fixed(Instant.EPOCH))
                .tick();
    }
}
