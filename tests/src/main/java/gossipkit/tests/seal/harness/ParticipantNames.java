package gossipkit.tests.seal.harness;

import gossipkit.tests.Awkward;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The names in "seal" histories: origins, which seal messages, and neighbours, which bring them to the subject. */
final class ParticipantNames {

    /** Bob and carol, alice herself, strangers, and the members with awkward names. After these, any number of others. */
    static final List<String> ORIGINS = Stream.concat(
                    Stream.of(Scene.BOB, Scene.CAROL, Scene.ALICE, Scene.MALLORY, "Alice", "BOB", "bob "),
                    Awkward.NAMES.stream())
            .toList();

    /** The origins that are not members. Careless code confuses the last two with bob. */
    private static final Set<String> STRANGERS = Set.of(Scene.MALLORY, "BOB", "bob ");

    /**
     * Bob and carol, then addresses that careless code confuses: on bob's host, with equal hash codes, equal but for
     * case, equal if host and port are joined. Last come alice's own host, and a stranger.
     */
    static final List<String> NEIGHBOURS = List.of(
            Scene.BOB,
            Scene.CAROL,
            "bob:2",
            "Aa:1",
            "BB:1",
            "bb:1",
            "h:11",
            "h1:1",
            Scene.ALICE,
            "alice:2",
            Scene.MALLORY);

    /** The ordinary names, which a report does not point out. */
    static final List<String> TAME = List.of(Scene.BOB, Scene.CAROL, Scene.DAVE, Scene.MALLORY, Scene.ALICE);

    private ParticipantNames() {}

    static String origin(int number) {
        return number < ORIGINS.size() ? ORIGINS.get(number) : "member" + number;
    }

    static String neighbour(int number) {
        return number < NEIGHBOURS.size() ? NEIGHBOURS.get(number) : Scene.BOB + ":" + number;
    }

    static boolean isMember(String origin) {
        return !STRANGERS.contains(origin);
    }
}
