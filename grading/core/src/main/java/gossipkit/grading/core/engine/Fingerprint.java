package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes hashes that show whether the checks have changed. Each covers the {@link SourceHashes grading code}, a
 * course's additions, and the relevant values of lab.yaml. Comments and layout do not affect a hash.
 */
public final class Fingerprint {

    /** Where the jar of this module has the hashes of the sources. */
    public static final String RESOURCE = "META-INF/gossipkit/sources.txt";

    private static final int HEX_DIGITS = 12;

    /** The values of lab.yaml that only people read, or that the hash of the sources covers. */
    static final Pattern PROSE = Pattern.compile("/(title|place|hours)\\b|/(exercise|bonus)/rules/"
            + "|/((exercise|bonus)/(clauses|items)|guarantees)/[^/=]+/(hints|says|category|dependsOn)\\b"
            + "|/exercise/imported/(files|hidden|javaData|keptBack|published|resources|workingDirectory)\\b"
            + "|/classicMistakes/[^/=]+/name=|/page/(hours|shared|checks/[^/=]+/hints)\\b");
    /** The values of lab.yaml that a batch reapplies to cached grades, so that a change needs no regrade. */
    static final Pattern MARKING = Pattern.compile(
            "/(title|place|(page/)?hours|passMark|needs)\\b|/(exercise|bonus)/items/[^/=]+/(points=|weights/)");

    private static SortedMap<String, String> hashes;

    private Fingerprint() {}

    /** The fingerprint of a lab: two kits with the same one give a submission the same grade for the same seed. */
    public static String of(Lab lab) {
        Sha256 hash = new Sha256()
                .addPart(sourceHash(lab, /* keySuffix= */ "", /* withHiddenOfCourse= */ true)
                        + lab.java().suffix())
                .addPart(hash(Labs.card(lab.id()), PROSE));
        // The marking is hashed only if the course has changed that of lab.yaml.
        if (hasOwnMarking(lab)) {
            hash.addPart(marking(lab));
        }
        return hash.hex().substring(0, HEX_DIGITS);
    }

    /** Whether the course's settings give other grades than lab.yaml alone. */
    public static boolean hasOwnMarking(Lab lab) {
        return !marking(lab).equals(marking(Labs.defaults(lab.id())));
    }

    /** The course settings that affect a grade. The course's name, deadlines and hints do not. */
    private static String marking(Lab lab) {
        return lab.items().stream()
                .map(item -> item.id() + "=" + item.points())
                .collect(Collectors.joining(
                        " ",
                        lab.passMark() + " " + lab.terms().dropped() + lab.classicMistakes(),
                        lab.marking().suffix()));
    }

    /**
     * A hash of what decides which checks a subject fails, excluding the grader. Not available in a handout.
     *
     * @param withCourse whether the checks that a course adds to the lab count, hidden or visible
     */
    public static String ofChecks(Lab lab, boolean withCourse) {
        String sources = withCourse || ActiveCourse.owns(lab.id())
                ? sourceHash(lab, SourceHashes.CHECKS, withCourse)
                : stored(lab + SourceHashes.CHECKS);
        return new Sha256()
                .addPart(sources)
                .addPart(hash(Labs.card(lab.id()), PROSE, MARKING))
                .hex();
    }

    /** A hash of all that decides the outcome of a check. It omits the points and weights, which only value it. */
    public static String ofOutcomes(Lab lab) {
        return sourceHash(lab, /* keySuffix= */ "", /* withHiddenOfCourse= */ true)
                + lab.java().suffix()
                + hash(Labs.card(lab.id()), PROSE, MARKING);
    }

    /** A hash of {@link #ofSuite(String, boolean)} for all labs. A batch and its queue's workers must agree on it. */
    public static String ofSuite() {
        Sha256 hash = new Sha256();
        Labs.names().forEach(lab -> hash.addPart(ofSuite(lab, true)));
        return hash.hex();
    }

    /**
     * A hash of everything that a cached grade of the lab depends on. It covers the kit's version and the texts of
     * rules and hints, which the report contains, but not the points.
     *
     * @param withCourse whether the hidden checks of a course count
     */
    public static String ofSuite(String lab, boolean withCourse) {
        return new Sha256()
                .addPart(KitVersion.text())
                .addPart(ofKit())
                .addPart(ActiveCourse.sharedHash().orElse(""))
                .addPart(ActiveCourse.sourceHash(lab, withCourse).orElse(""))
                .addPart(hash(Labs.card(lab), MARKING) + addedRulesOf(lab))
                .hex();
    }

    private static String addedRulesOf(String lab) {
        return Labs.defaults(lab).addedRules().stream()
                .map(rule -> "\n" + rule.id() + " " + rule.sentence())
                .collect(Collectors.joining());
    }

    static String hash(CardNode card, Pattern... leftOut) {
        Sha256 hash = new Sha256();
        card.values().stream()
                .filter(value ->
                        Stream.of(leftOut).noneMatch(keys -> keys.matcher(value).lookingAt()))
                .forEach(hash::addPart);
        return hash.hex();
    }

    /** The text of {@link #RESOURCE} for a grader that has only those labs, with or without their hidden checks. */
    public static String resourceFor(Collection<Lab> labs, boolean withHiddenChecks) {
        SortedMap<String, String> chosen = new TreeMap<>();
        labs.forEach(lab ->
                chosen.put(lab.id(), sourceHash(lab, withHiddenChecks ? "" : SourceHashes.SHOWN, withHiddenChecks)));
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

    /** The hash of a lab's code. For a course's own lab it covers the whole kit, since the lab may use any part. */
    private static String sourceHash(Lab lab, String keySuffix, boolean withHiddenOfCourse) {
        String kitHash = ActiveCourse.owns(lab.id()) ? ofKit() : stored(lab + keySuffix);
        return ActiveCourse.sourceHash(lab.id(), withHiddenOfCourse)
                .map(labHash -> labHash + ActiveCourse.sharedHash().orElse(""))
                .map(courseHash ->
                        new Sha256().addPart(kitHash).addPart(courseHash).hex())
                .orElse(kitHash);
    }

    private static String stored(String key) {
        if (!hashes().containsKey(key)) {
            throw new GraderFault("the kit has no fingerprint for " + key + ": build it again with mvn package");
        }
        return hashes().get(key);
    }

    private static synchronized SortedMap<String, String> hashes() {
        if (hashes == null) {
            // An IDE builds without the step that stores the hashes, but it has the sources.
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
