package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.cohort.Entry;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With {@code rules: page}, each clause of the page counts, also in company, and each of its freedoms is granted. */
@Tag("ci")
class PageClausesTest {

    private static final Lab BY_PAGE = CourseLabs.of("swim", "rules: page");
    private static final String FILE = "GossipProtocol.java";

    private static final String TICK = "forgetLongGone();";
    private static final String REFUTE = "refuted |= refute(claim);";
    private static final String STORE = "store(claim);";
    private static final String TO_DEATH = "later -> escalate(claim, MemberState.DEAD, later)";
    private static final String ONLY_ALIVE = ".stream().filter(GossipProtocol::isAlive).toList()";

    private final Subjects subjects = new Subjects();

    /** What the page says, the task that loses points first, and the edit of a correct class. */
    static Stream<Arguments> brokenClauses() {
        return Stream.of(
                bug(
                        "active, in a tick",
                        2,
                        "candidates = activeOthers();",
                        "candidates = activeOthers()" + ONLY_ALIVE + ";"),
                bug(
                        "an active target",
                        3,
                        "if (target == null) {\n            return;\n        }\n        long seq",
                        "if (target == null || !isAlive(target)) { return; } long seq"),
                bug("its Ack", 3, " && relay.target().equals(ack.from())", ""),
                bug(
                        "unless its claim has changed",
                        4,
                        "escalate(target, MemberState.SUSPECT, actions);",
                        "find(target.id()).ifPresent(now -> escalate(now.toUpdate(), MemberState.SUSPECT, actions));"),
                bug(
                        "random relays",
                        5,
                        "pickAddresses(candidates, config.indirectProbes())",
                        "candidates.stream().limit(config.indirectProbes()).map(Member::address).toList()"),
                bug(
                        "ALIVE others",
                        5,
                        "isAlive(member) && !member.id().equals(target.id())",
                        "!member.id().equals(target.id())"),
                bug(
                        "if there is none",
                        5,
                        "for (Address relay :",
                        "if (candidates.size() == 1 && view.size() > 4) { endProbe(seq, actions); } for (Address relay :"),
                bug("unless it is below yours", 6, " || claim.incarnation() < self().incarnation()", ""),
                bug("your own too", 6, "news.put(id, 0);", "if (!id.equals(selfId)) { news.put(id, 0); }"),
                bug(
                        "unless it has refuted",
                        7,
                        TO_DEATH,
                        "later -> find(claim.id()).ifPresent(now -> escalate(now.toUpdate(), MemberState.DEAD, later))"),
                bug(
                        "suspicions that you only hear of",
                        7,
                        "if (claim.state() == MemberState.SUSPECT) {",
                        "if (claim.state() == MemberState.SUSPECT && claim.id().equals(lastProbed)) {"),
                bug("relayed ones too", 7, "urgent.addAll(accusationOf(relay.requester()));", ""),
                bug(
                        "active others",
                        8,
                        "pickAddresses(activeOthers(), ",
                        "pickAddresses(activeOthers()" + ONLY_ALIVE + ", "),
                bug(
                        "random others",
                        8,
                        "pickAddresses(activeOthers(), config.fanout())",
                        "activeOthers().stream().limit(config.fanout()).map(Member::address).toList()"),
                bug(
                        "only a Sync",
                        10,
                        "limit(config.maxPiggyback())",
                        "limit(Math.max(urgent.size(), config.maxPiggyback()))"));
    }

    static Stream<Arguments> bugsThatNeedCompany() {
        return Stream.of(
                bug(
                        "a member that has left ends the merge",
                        1,
                        "merge(claim, actions);\n            }",
                        "merge(claim, actions); if (claim.state() == MemberState.LEFT) { break; } }"),
                bug(
                        "a newcomer restarts the round",
                        2,
                        STORE,
                        STORE + " if (old == null || !isActive(old)) { lastProbed = selfId; }"),
                bug("a tick drops the relays", 3, TICK, TICK + " relays.clear();"),
                bug(
                        "news ends the probes",
                        4,
                        STORE,
                        STORE + " if (claim.state() == MemberState.LEFT) { probes.clear(); }"),
                bug(
                        "a Ping counts as an Ack",
                        4,
                        "answerPing(from, ping, actions);",
                        "answerPing(from, ping, actions); probes.values().removeIf(one -> one.id().equals(ping.from()));"),
                bug("a refutation ends the merge", 6, REFUTE, REFUTE + " if (refuted) { break; }"),
                bug(
                        "a later claim hides the refutation",
                        6,
                        "merge(claim, actions);\n            }",
                        "merge(claim, actions); refuted = false; }"),
                bug("a refutation drops the probes", 6, REFUTE, REFUTE + " if (refuted) { probes.clear(); }"),
                bug(
                        "suspicions share a timer",
                        7,
                        "actions.add(schedule(timeout, " + TO_DEATH + "));",
                        "timers.put(\"end\", " + TO_DEATH + "); actions.add(new ScheduleTimer(\"end\", timeout));"),
                bug(
                        "a timer's name is split at a dash",
                        7,
                        TO_DEATH,
                        "later -> find(new MemberId(claim.id().value().split(\"-\")[0]))"
                                + ".ifPresent(found -> escalate(claim, MemberState.DEAD, later))"));
    }

    static Stream<Arguments> bugsOfEarlyTasksInOneMessageOrState() {
        return Stream.of(
                bug(
                        "a Sync makes a dead member a suspect",
                        1,
                        "merge(claim, actions);\n            }",
                        "merge(message instanceof Sync && claim.state() == MemberState.DEAD && "
                                + "find(claim.id()).filter(GossipProtocol::isAlive).isPresent() ? new "
                                + "MemberUpdate(claim.id(), MemberState.SUSPECT, claim.incarnation(), claim.address(), "
                                + "claim.metadata()) : claim, actions); }"),
                bug(
                        "a SyncRequest replaces the entry of a member that has left",
                        1,
                        "merge(claim, actions);\n            }",
                        "if (message instanceof SyncRequest) { view.values().removeIf(old -> "
                                + "old.id().equals(claim.id()) && old.state() == MemberState.LEFT); } merge(claim, "
                                + "actions); }"),
                bug(
                        "a Ping makes its sender ALIVE",
                        1,
                        "answerPing(from, ping, actions);",
                        "find(ping.from()).filter(old -> old.state() == MemberState.DEAD).ifPresent(old -> "
                                + "store(new MemberUpdate(old.id(), MemberState.ALIVE, old.incarnation(), "
                                + "old.address(), old.metadata()))); answerPing(from, ping, actions);"),
                bug(
                        "a PingReq brings no death",
                        3,
                        "merge(claim, actions);\n            }",
                        "if (!(message instanceof PingReq) || claim.state() != MemberState.DEAD) { "
                                + "merge(claim, actions); } }"),
                bug(
                        "an Ack ends no suspicion",
                        4,
                        "merge(claim, actions);\n            }",
                        "if (!(message instanceof Ack) || claim.state() != MemberState.ALIVE || "
                                + "find(claim.id()).filter(old -> old.state() == MemberState.SUSPECT).isEmpty()) { "
                                + "merge(claim, actions); } }"));
    }

    static Stream<Arguments> bugsOfLaterTasksInOneMessageOrState() {
        return Stream.of(
                bug(
                        "a suspect is probed without relays",
                        5,
                        "if (target == null) {\n            return;\n        }\n        List<Member>",
                        "if (target == null || target.state() == MemberState.SUSPECT) { return; } " + "List<Member>"),
                bug(
                        "the target is known by its entry",
                        5,
                        "!member.id().equals(target.id())",
                        "!member.toUpdate().equals(target)"),
                bug(
                        "only a Gossip can say that you have left",
                        6,
                        "refuted |= refute(claim);",
                        "refuted |= (claim.state() != MemberState.LEFT || message instanceof Gossip) && "
                                + "refute(claim);"),
                bug(
                        "the return of a member that has left is no news",
                        6,
                        "store(claim);",
                        "store(claim); if (old != null && old.state() == MemberState.LEFT && claim.state() "
                                + "== MemberState.ALIVE) { news.remove(claim.id()); }"),
                bug(
                        "a suspicion in a Sync has no timer",
                        7,
                        "if (message instanceof Ping ping) {",
                        "if (message instanceof Sync) { actions.removeIf(ScheduleTimer.class::isInstance); } "
                                + "if (message instanceof Ping ping) {"),
                bug(
                        "a suspicion in a Ping has no timer",
                        7,
                        "if (message instanceof Ping ping) {",
                        "if (message instanceof Ping ping) { " + "actions.removeIf(ScheduleTimer.class::isInstance);"),
                arguments(
                        "a forgotten member stays dead",
                        7,
                        List.of(
                                "view.values().removeIf(member -> !isActive(member) &&",
                                "view.values().stream().filter(member -> !isActive(member) && "
                                        + "!member.lastUpdate().isAfter(cutoff)).forEach(member -> timers.put(\"gone \" + "
                                        + "member.id(), null)); view.values().removeIf(member -> !isActive(member) &&",
                                "if (old != null && !claim",
                                "if (timers.containsKey(\"gone \" + claim.id()) && old == null && claim.incarnation() "
                                        + "== 0 || old != null && !claim")));
    }

    private static Arguments bug(String name, int task, String correct, String wrong) {
        return arguments(name, task, List.of(correct, wrong));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({
        "brokenClauses",
        "bugsThatNeedCompany",
        "bugsOfEarlyTasksInOneMessageOrState",
        "bugsOfLaterTasksInOneMessageOrState"
    })
    @Tag("weekly")
    void aBugLosesPointsFirstInItsOwnTask(String name, int task, List<String> edit) throws Ungradable {
        GradeReport report = grade(SuiteSettings.outcomesOnly(), edit);

        assertThat(report.items().stream().filter(item -> !item.isFull()).findFirst())
                .as(name)
                .map(item -> item.item().task())
                .contains(Integer.toString(task));
    }

    @Test
    void aFailureShowsOnlyTheCompanyThatItNeeds() throws Ungradable {
        GradeReport report = grade(SuiteSettings.explaining(), List.of(TICK, TICK + " relays.clear();"));

        assertThat(TextReport.of(report, Paint.PLAIN, "swim", 0).replaceAll("\\s+", " "))
                .contains("forwards its Ack", "tick()", "It needs ticks during a wait")
                .doesNotContain("node5", "web-", "db-");
    }

    @Test
    void aSuspicionMayEndInATick() throws Ungradable {
        GradeReport report = grade(
                SuiteSettings.outcomesOnly(),
                List.of(
                        "private MemberId lastProbed;",
                        "private MemberId lastProbed; private final Map<MemberUpdate, Instant> ends = new LinkedHashMap<>();",
                        "actions.add(schedule(timeout, " + TO_DEATH + "));",
                        "ends.put(claim, clock.instant().plus(timeout));",
                        "nextTarget().ifPresent(",
                        """
                        ends.forEach((claim, end) -> {
                            if (clock.instant().isAfter(end)) {
                                escalate(claim, MemberState.DEAD, actions);
                            }
                        });
                        nextTarget().ifPresent("""));

        assertThat(Result.of(report)).isEqualTo("passed: 100.0 of 100");
    }

    @Test
    void aMissingDeathCostsNoLaterTaskAndACohortNamesItAfterNoDetailedRule() throws Ungradable {
        GradeReport report = grade(SuiteSettings.outcomesOnly(), List.of(TO_DEATH, "later -> {}"));

        assertThat(report.items().subList(7, 10)).allMatch(ItemReport::isFull);
        assertThat(Entry.of("ada", "ada", report, Optional.empty(), OptionalLong.empty())
                        .mistakes())
                .contains("dead_transition.a-suspicion-that-runs-out-is-death")
                .noneMatch(key -> key.matches("[A-Z]\\d.*"));
    }

    @Test
    void eachMessageWithRoomMayHaveYourOwnClaim() throws Ungradable {
        String cut = "List<MemberUpdate> claims = ranked";
        GradeReport report = grade(SuiteSettings.outcomesOnly(), List.of(cut, "ranked.add(ownClaim()); " + cut));

        assertThat(Result.of(report)).isEqualTo("passed: 100.0 of 100");
    }

    /** Grades the solution that was written from the page alone. In the edits, each text is followed by its new form. */
    private GradeReport grade(SuiteSettings settings, List<String> edits) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.find("src/test/resources/first-page").files());
        for (int edit = 0; edit < edits.size(); edit += 2) {
            assertThat(files.get(FILE)).containsOnlyOnce(edits.get(edit));
            files.put(FILE, files.get(FILE).replace(edits.get(edit), edits.get(edit + 1)));
        }
        try (LoadedSubject loaded = subjects.load(new SubjectSources("ada", BY_PAGE, files))) {
            return new Grader(CheckCatalogue.of(BY_PAGE), settings).grade(loaded, 1, Optional.empty());
        }
    }
}
