package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The fingerprint of a lab's checks: two kits with the same one give a submission the same grade for the same seed. It
 * covers the {@link SourceHashes sources that grade} and the lab's card, which has the points, and what a course changes of these.
 */
public final class Fingerprint {

    /** Where the jar of this module has the hashes of the sources. */
    public static final String RESOURCE = "META-INF/gossipkit/sources.txt";

    private static final int DIGITS = 12;

    private static SortedMap<String, String> hashes;

    private Fingerprint() {}

    /** The fingerprint of that lab in the running kit. */
    public static String of(Lab lab) {
        String card = Resource.text(Labs.class, "/gossipkit/tests/" + lab + "/lab.yaml");
        Sha256 hash = new Sha256().addPart(sourceHash(lab, "")).addPart(card.replace("\r\n", "\n"));
        if (!marking(lab).equals(marking(Labs.whole(lab.id())))) {
            hash.addPart(marking(lab));
        }
        return hash.hex().substring(0, DIGITS);
    }

    /** What a course can change of a grade. Its name, its deadlines and its hints change none. */
    private static String marking(Lab lab) {
        return lab.items().stream()
                .map(item -> item.id() + "=" + item.points())
                .collect(Collectors.joining(
                        " ", lab.passMark() + " " + lab.terms().dropped() + lab.classicMistakes(), ""));
    }

    /** A hash of that lab's checks and of all that they use, without the grader, the card and a course's hidden checks. A handout has none. */
    public static String ofChecks(Lab lab) {
        return sourceHash(lab, SourceHashes.CHECKS);
    }

    /** The text of {@link #RESOURCE} for a grader that has only those labs, with or without their hidden checks. */
    public static String resourceFor(Collection<Lab> labs, boolean withHiddenChecks) {
        SortedMap<String, String> chosen = new TreeMap<>();
        labs.forEach(lab -> chosen.put(lab.id(), sourceHash(lab, withHiddenChecks ? "" : SourceHashes.SHOWN)));
        return format(chosen);
    }

    static String format(SortedMap<String, String> byKey) {
        return byKey.entrySet().stream()
                .map(hash -> hash.getKey() + "=" + hash.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** A hash of the sources of all the kit's labs, and of the grader. A course is no part of it. */
    public static String ofKit() {
        return new Sha256().add(format(hashes())).hex();
    }

    /** A course's own lab may use any part of the kit. */
    private static String sourceHash(Lab lab, String variant) {
        String ofKit = ActiveCourse.owns(lab.id()) ? ofKit() : stored(lab + variant);
        return ActiveCourse.sourceHash(lab.id(), variant.isEmpty())
                .map(ofCourse -> new Sha256().addPart(ofKit).addPart(ofCourse).hex())
                .orElse(ofKit);
    }

    private static String stored(String key) {
        if (!hashes().containsKey(key)) {
            throw new GraderFault("the kit has no fingerprint for " + key + ": build it again with mvn package");
        }
        return hashes().get(key);
    }

    private static synchronized SortedMap<String, String> hashes() {
        if (hashes == null) {
            // An IDE builds without the step that stores them, but it has the sources.
            boolean stored = Fingerprint.class.getResource("/" + RESOURCE) != null;
            hashes = stored ? readStored() : SourceHashes.of(KitFolder.find().root());
        }
        return hashes;
    }

    private static SortedMap<String, String> readStored() {
        Map<String, String> stored = Resource.text(Fingerprint.class, "/" + RESOURCE)
                .lines()
                .map(line -> line.split("="))
                .collect(Collectors.toMap(line -> line[0], line -> line[1]));
        return new TreeMap<>(stored);
    }
}
