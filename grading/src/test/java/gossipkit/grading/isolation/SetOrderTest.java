package gossipkit.grading.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.lab.Part;
import gossipkit.grading.lab.Swim;
import gossipkit.grading.remote.Place;
import gossipkit.grading.remote.Recording;
import gossipkit.grading.remote.RemoteObject;
import gossipkit.grading.subject.Budget;
import gossipkit.grading.subject.Instances;
import gossipkit.grading.subject.Ungated;
import gossipkit.grading.subject.Ungradable;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java draws the order of sets anew for each process; a grade may not depend on that. */
class SetOrderTest {

    private static final int PROCESSES = 8;

    @TempDir
    private Path folder;

    @Test
    void setsHaveOneOrderInAllProcessesAndAnotherWhereMembersRunAgain() throws Ungradable, IOException {
        Path jar = folder.resolve("host.jar");
        HostJar.write(jar);
        Hosts hosts = Hosts.startedBy(Jvm.host(Boxes.plain(), jar));
        Set<List<GossipAction>> first = new HashSet<>();
        Set<List<GossipAction>> second = new HashSet<>();
        for (int process = 0; process < PROCESSES; process++) {
            first.add(tick(hosts, false));
            second.add(tick(hosts, true));
        }

        assertThat(first).hasSize(1);
        assertThat(second).hasSize(1).isNotEqualTo(first);
    }

    private static List<GossipAction> tick(Hosts hosts, boolean otherOrder) throws Ungradable, IOException {
        Entry entry = new Entry("set-order", Files.readString(Entry.FOLDER.resolve("set-order.java")));
        Part part = Swim.LAB.exercise();
        try (HostProcess host =
                new HostProcess(hosts, Ungated.compile(entry.sources("/nowhere", 0)), part, new Budget(), otherOrder)) {
            Instances members = arguments ->
                    new RemoteObject(new Place(host, 0, Recording.NONE), part.contract(), "new", arguments);
            return List.copyOf(members.makeAs(
                            MembershipProtocol.class,
                            new MemberId("node1"),
                            new Address("10.0.0.1", 7946),
                            GossipConfig.defaults(),
                            new SplittableRandom(1),
                            InstantSource.fixed(Instant.EPOCH))
                    .tick());
        }
    }
}
