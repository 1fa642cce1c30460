package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A SWIM class passes if it works, and is named with a classic mistake only if it shows the symptom. */
@Tag("ci")
class SwimVerdictTest {

    /** One edit of the reference. */
    record Slip(String name, String file, String before, String after) {

        LoadedSubject load(Subjects subjects) throws Ungradable {
            SortedMap<String, String> files =
                    new TreeMap<>(subjects.reference(Swim.LAB).sources().base().files());
            String source = files.get(file + ".java");
            assertThat(source).containsOnlyOnce(before);
            files.put(file + ".java", source.replace(before, after));
            return subjects.load(new SubjectSources(name, Swim.LAB, files));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final Slip EARLY_SUSPICION = new Slip(
            "suspects at probeTimeout, while it asks the relays", "FailureDetector", "if (chosen.isEmpty())", "");
    private static final Slip DEATH_DESPITE_REFUTATION = new Slip(
            "declares a suspect dead that has refuted",
            "Membership",
            "if (others.get(suspicion.id()) == suspicion) {\n            merge(suspicion.as(",
            "if (others.get(suspicion.id()) != null) {\n            merge(others.get(suspicion.id()).as(");
    private static final Slip REPORTS_EACH_CLAIM = new Slip(
            "reports each claim",
            "Membership",
            "!claim.supersedes(held.claim())) {",
            "!claim.supersedes(held.claim())) { queue.add(claim); report(null, claim, out);");
    private static final Slip NO_GOSSIP =
            new Slip("sends no Gossip in ticks", "GossipProtocol", "dissemination.spread(out);", "");
    private static final Slip ONE_GOSSIP_TOO_MANY =
            new Slip("sends one Gossip too many", "Dissemination", "- out.messages()", "- out.messages() + 1");

    private final Subjects subjects = new Subjects();
    private final CheckCatalogue catalogue = CheckCatalogue.of(Swim.LAB);

    static Stream<Arguments> brokenGuarantees() {
        return Stream.of(
                arguments(EARLY_SUSPICION, List.of("guarantee.false-suspicions-are-rare")),
                arguments(NO_GOSSIP, List.of()));
    }

    @ParameterizedTest
    @MethodSource("brokenGuarantees")
    @Tag("weekly")
    void withEnoughPointsTheGuaranteesDecide(Slip slip, List<String> broken) throws Ungradable {
        GradeReport report =
                new Grader(catalogue, SuiteSettings.outcomesOnly()).grade(slip.load(subjects), 1, Optional.empty());

        assertThat(report.hasEnoughPoints()).isTrue();
        assertThat(report.classicMistakes()).isEmpty();
        assertThat(report.unmetGuarantees()).map(CheckReport::id).isEqualTo(broken);
        assertThat(report.passed()).isEqualTo(broken.isEmpty());
    }

    private static Slip skipsNewerClaims(String state) {
        return new Slip(
                "skips " + state + " at a higher incarnation",
                "Membership",
                "!claim.supersedes(held.claim())",
                "(!claim.supersedes(held.claim()) || held.state() == claim.state() && claim.state() == MemberState."
                        + state + ")");
    }

    static Stream<Arguments> harms() {
        String sends = "SENDS_PER_ROUND * others.sizeFactor()";
        return Stream.of(
                arguments(
                        new Slip(
                                "assumes a period of a second",
                                "FailureDetector",
                                "config.probeTimeout()",
                                "java.time.Duration.ofMillis(500)"),
                        "false-suspicions-are-rare"),
                arguments(
                        new Slip("lets the target relay", "FailureDetector", " && member != target", ""),
                        "false-suspicions-are-rare"),
                arguments(
                        new Slip(
                                "reports no death",
                                "Membership",
                                "report(held, claim, out);",
                                "if (adopted.isActive()) report(held, claim, out);"),
                        "every-crash-is-noticed"),
                arguments(
                        new Slip("keeps the first value", "Myself", "metadata.put(", "metadata.putIfAbsent("),
                        "every-join-is-noticed-with-metadata-propagation"),
                arguments(
                        new Slip("stays after leave", "GossipProtocol", "self.leave();", ""),
                        "no-running-member-is-declared-dead-with-leave"),
                arguments(
                        new Slip(
                                "passes old claims on",
                                "Membership",
                                "!claim.supersedes(held.claim())) {",
                                "!claim.supersedes(held.claim())) { queue.add(claim);"),
                        "every-crash-is-noticed"),
                arguments(
                        new Slip(
                                "stops relaying at each tick",
                                "FailureDetector",
                                "relays.closeSentUntil(lastPeriod);",
                                "relays.clear();"),
                        "false-suspicions-are-rare"),
                arguments(
                        new Slip(
                                "drops the whole seconds of a timeout",
                                "Membership",
                                "config.probeTimeout()",
                                "config.probeTimeout().withSeconds(0)"),
                        "no-running-member-is-declared-dead"),
                arguments(DEATH_DESPITE_REFUTATION, "no-running-member-is-declared-dead"),
                arguments(skipsNewerClaims("ALIVE"), "no-running-member-is-declared-dead"),
                arguments(skipsNewerClaims("SUSPECT"), "no-running-member-is-declared-dead"),
                arguments(
                        new Slip("forgets the multiplier", "Membership", "config.suspicionMultiplier() * ", ""),
                        "no-running-member-is-declared-dead"),
                arguments(
                        new Slip("forgets the living", "Membership", "!belief.isActive() && expired", "expired"),
                        "no-running-member-is-declared-dead"),
                arguments(
                        new Slip("sends news too few times", "BroadcastQueue", sends, "others.sizeFactor()"),
                        "every-join-is-noticed"),
                arguments(
                        new Slip(
                                "probes for one pass",
                                "ProbeOrder",
                                "return order.isEmpty();",
                                "return next >= order.size();"),
                        "every-crash-is-noticed"),
                arguments(REPORTS_EACH_CLAIM, "the-cluster-falls-quiet"),
                arguments(
                        new Slip("retires no update", "BroadcastQueue", "entry.sends++;", ""),
                        "the-cluster-falls-quiet-with-metadata-propagation"));
    }

    @ParameterizedTest
    @MethodSource("harms")
    void aBugThatHarmsTheClusterBreaksTheGuaranteeAboutThatHarm(Slip slip, String guarantee) throws Ungradable {
        assertThat(run(slip, ("guarantee." + guarantee)::equals))
                .singleElement()
                .matches(CheckReport::breaksGuarantee);
    }

    static Stream<Arguments> wrongEntries() {

        return Stream.of(
                arguments(
                        REPORTS_EACH_CLAIM,
                        "the-cluster-falls-quiet",
                        "at \\d+ ms, node\\d (?:stored|reported) (node\\d)"),
                arguments(
                        new Slip("tells a joiner only of the two", "Dissemination", "belief.mayBePassedOn() || ", ""),
                        "a-restarted-member-comes-back",
                        "node4 does not know (node\\d)"));
    }

    /** A report charts what all members believe of the member that the failure is about. */
    @ParameterizedTest
    @MethodSource("wrongEntries")
    void aBrokenGuaranteeIsAboutTheMemberWhoseEntryIsWrong(Slip slip, String guarantee, String words)
            throws Ungradable {
        Failure failure = run(slip, ("guarantee." + guarantee)::equals)
                .getFirst()
                .message()
                .orElseThrow()
                .failure();

        Matcher wrong = Pattern.compile(words).matcher(failure.found());

        assertThat(wrong.find()).as(failure.found()).isTrue();
        assertThat(failure.about()).contains(wrong.group(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "place >= next", "place > next", "place <= next"})
    void aProbeListThatCannotLoseManyMembersAtOnceFailsTheRunsWithCrashes(String condition) throws Ungradable {
        Slip slip = new Slip(
                "steps back too often",
                "ProbeOrder",
                "if (place < next) {\n            next--;",
                "if (" + condition + ") { next--;");

        assertThat(run(slip, "guarantee.every-crash-is-noticed"::equals))
                .singleElement()
                .matches(check -> !check.passed());
    }

    static Stream<Arguments> letters() {
        String fill = "taken.size() < maxPiggyback";
        String renew = "self.renew(highest + 1);";
        return Stream.of(
                arguments(NO_GOSSIP, ""),
                arguments(ONE_GOSSIP_TOO_MANY, ""),
                arguments(
                        new Slip(
                                "announces to all",
                                "Dissemination",
                                "chooseReceivers(receivers,",
                                "chooseReceivers(others.clusterSize(),"),
                        "D"),
                arguments(
                        new Slip(
                                "tells a quarter",
                                "Dissemination",
                                "config.fanout() - out.messages()",
                                "others.clusterSize() / 4"),
                        "D"),
                arguments(
                        new Slip(
                                "asks one relay less",
                                "FailureDetector",
                                "config.indirectProbes()",
                                "config.indirectProbes() - 1"),
                        ""),
                arguments(
                        new Slip(
                                "suspects in time, but asks nobody",
                                "FailureDetector",
                                "later -> askRelays(probe, later)",
                                "later -> {}"),
                        "A"),
                arguments(
                        new Slip("refutes at the claim's incarnation", "GossipProtocol", renew, "self.renew(highest);"),
                        "B"),
                arguments(
                        new Slip(
                                "refutes one above its own",
                                "GossipProtocol",
                                renew,
                                "self.renew(self.claim().incarnation() + 1);"),
                        "B"),
                // Only the random histories meet the next two.
                arguments(
                        new Slip(
                                "asks nobody if its fanout is 1",
                                "FailureDetector",
                                "config.indirectProbes()",
                                "config.fanout() == 1 ? 0 : config.indirectProbes()"),
                        "A"),
                arguments(
                        new Slip(
                                "refutes too low in a long message",
                                "GossipProtocol",
                                renew,
                                "self.renew(updates.size() > 2 ? highest : highest + 1);"),
                        "B"),
                arguments(new Slip("always allows ten updates", "BroadcastQueue", fill, "taken.size() < 10"), ""),
                arguments(
                        new Slip("sends half its queue", "BroadcastQueue", fill, "taken.size() <= entries.size() / 2"),
                        "E"),
                arguments(
                        new Slip("ends no suspicion", "Membership", "merge(suspicion.as(MemberState.DEAD), out);", ""),
                        "F"));
    }

    @ParameterizedTest
    @MethodSource("letters")
    @Tag("weekly")
    void aClassicMistakeIsNamedByItsSymptom(Slip slip, String letter) throws Ungradable {
        List<ClassicMistake> mistakes = Swim.LAB.classicMistakes();
        List<CheckReport> checks = run(
                slip,
                id -> mistakes.stream().anyMatch(mistake -> mistake.checks().contains(id)));

        assertThat(checks)
                .filteredOn(CheckReport::showsClassicMistake)
                .map(check -> check.message().orElseThrow().mistake().orElseThrow())
                .hasSameElementsAs(mistakes.stream()
                        .filter(mistake -> mistake.letter().equals(letter))
                        .map(ClassicMistake::toString)
                        .toList());
    }

    @Test
    @Tag("weekly")
    void relaysThatAreRarelyMissedByChanceCostPointsButNotThePass() throws Ungradable {
        Slip slip =
                new Slip("draws members until it gives up", "FailureDetector", "membership.others().active(),", """
      random.ints(3L * membership.others().clusterSize(), 0, membership.others().clusterSize())
          .filter(place -> place > 0).distinct()
          .mapToObj(place -> membership.others().active().get(place - 1)).toList(),""");

        GradeReport report =
                new Grader(catalogue, SuiteSettings.outcomesOnly()).grade(slip.load(subjects), 1, Optional.empty());

        assertThat(report.failures()).flatMap(CheckReport::broken).map(Rule::id).containsOnly("P4");
        assertThat(report.passed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 500})
    void aFixedProbeTimeoutBreaksOnlyP4(int millis) throws Ungradable {
        Slip slip = new Slip(
                "has a fixed timeout",
                "FailureDetector",
                "config.probeTimeout()",
                "java.time.Duration.ofMillis(" + millis + ")");

        assertThat(run(slip, id -> id.endsWith(".any-history")))
                .flatMap(CheckReport::broken)
                .map(Rule::id)
                .containsOnly("P4");
    }

    @Test
    void aStubAtTheEndOfASuspicionCostsTheEarlierTasksNothing() throws Ungradable {
        Slip slip = new Slip(
                "has not written the death",
                "Membership",
                "later -> declareDead(suspicion, later)",
                "later -> { throw new UnsupportedOperationException(); }");

        assertThat(run(slip, id -> id.matches("(ping_ack|suspicion_timeout).*")))
                .isNotEmpty()
                .allMatch(CheckReport::passed);
    }

    @Test
    void aRefutationThatMissesTheAccuserBreaksOnlyS2() throws Ungradable {
        Slip slip = new Slip("does not answer the accuser", "Dissemination", "tellOwnClaim(rumourCameFrom, out);", "");

        List<CheckReport> checks = run(slip, id -> id.matches("refutation.(suspicion-of-oneself|every-accusation).*"));

        assertThat(checks).filteredOn(CheckReport::essential).singleElement().matches(CheckReport::passed);
        assertThat(checks).flatMap(CheckReport::broken).map(Rule::id).containsExactly("S2");
    }

    private List<CheckReport> run(Slip slip, Predicate<String> ids) throws Ungradable {
        List<CheckInfo> checks = Stream.concat(catalogue.base().stream(), catalogue.guarantees().stream())
                .filter(check -> ids.test(check.id()))
                .toList();
        return new Suite(catalogue, SuiteSettings.outcomesOnly())
                .run(slip.load(subjects), 1, checks, Progress.NONE).checks().stream()
                        .map(CheckReport::of)
                        .toList();
    }
}
