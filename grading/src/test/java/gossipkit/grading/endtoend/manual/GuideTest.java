package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.SourceEdit;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whoever types the edits of the guide sees its outputs. After a change of the checks or of the report,
 * {@code mvn test -Dtest=GuideTest -Dguide.refresh=true} writes the new
 * outputs into the guide. The explanations below them are for people to correct.
 */
class GuideTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");

    /** The guide says that these are left out. */
    private static final Predicate<String> SAID_ONCE =
            Pattern.compile("^  (isolation:|fingerprint |more hints:)").asPredicate();

    /** ... and that a summary has these only. */
    private static final Predicate<String> SUMMARY =
            Pattern.compile("^Gossip Kit |^  \\w+ +\\w+ +\\[|^  score ").asPredicate();

    @TempDir
    private Path copy;

    private KitFolder kit;
    private Path edited;
    private String printed = "";

    static List<Lab> guidedLabs() {
        return Labs.all().stream().filter(lab -> Files.exists(guide(lab))).toList();
    }

    private static Path guide(Lab lab) {
        return KIT.instructions(lab).resolve("GUIDE.md");
    }

    private void copyWhatIsEdited(Lab lab) throws IOException {
        kit = new KitFolder(copy);
        edited = kit.exercise(lab).resolve(lab.exercise().file());
        copy(KIT.exercise(lab), kit.exercise(lab));
        copy(KIT.solution(lab), kit.solution(lab));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("guidedLabs")
    @Tag("ci")
    void everyOutputInTheGuideIsReal(Lab lab) throws IOException {
        copyWhatIsEdited(lab);
        String guide = Files.readString(guide(lab));
        String typed = BLOCK.matcher(guide).replaceAll(block -> Matcher.quoteReplacement(typed(block)));
        if (Boolean.getBoolean("guide.refresh")) {
            Files.writeString(guide(lab), typed);
        } else {
            assertThat(typed).as("the guide; -Dguide.refresh=true renews it").isEqualTo(guide);
        }
    }

    @Test
    void theClassThatTheGuideWritesRefusesNullAndKeepsItsView() throws IOException, Ungradable {
        typeAllEdits(Swim.LAB);
        try (LoadedSubject written = new Subjects(kit).load(edited.toString())) {
            Address home = new Address("node1", 7946);
            MemberId id = new MemberId("node1");
            MembershipProtocol member = written.instances()
                    .makeAs(
                            MembershipProtocol.class,
                            id,
                            home,
                            GossipConfig.defaults(),
                            new SplittableRandom(1),
                            InstantSource.fixed(Instant.EPOCH));
            List<Member> view = member.allMembers();
            MemberUpdate news = new MemberUpdate(new MemberId("node2"), MemberState.ALIVE, 0, home, Map.of());

            assertThatNullPointerException().isThrownBy(() -> member.isAlive(null));
            assertThatNullPointerException().isThrownBy(() -> member.metadata(null));
            assertThatNullPointerException().isThrownBy(() -> member.bootstrap(null));
            assertThatNullPointerException().isThrownBy(() -> member.bootstrap(Collections.singletonList(null)));
            assertThatNullPointerException().isThrownBy(() -> member.handleMessage(home, null));
            assertThatNullPointerException().isThrownBy(() -> member.handleMessage(null, new Gossip(List.of(news))));
            assertThat(member.allMembers()).isEqualTo(view);
        }
    }

    /** The remaining edits are not in the guide, because learners get it. Each replaces a TODO that the guide leaves. */
    @Test
    @Tag("ci")
    void fillingInTheTodosThatTheRumourGuideLeavesGivesAllPointsAndLeadsToTheDebrief() throws IOException {
        Lab rumour = Labs.of("rumour");
        typeAllEdits(rumour);
        copy(KIT.instructions(rumour), kit.instructions(rumour));
        SourceEdit rest = SourceEdit.read(Resource.text(GuideTest.class, "rumour-after-the-guide.diff"));
        assertThat(rest.hunks()).allMatch(hunk -> hunk.matches("(?s)- +// TODO .*"));
        assertThat(run("grading/kit grade rumour")).doesNotContain("DEBRIEF.md");

        edit(rest);

        assertThat(Files.readString(edited)).doesNotContainPattern("TODO [1-7]");
        assertThat(run("grading/kit grade rumour"))
                .startsWith("passed: 100.0 of 100")
                .endsWith(" exercise/rumour/DEBRIEF.md\n");
        assertThat(run("grading/kit grade rumour --task hear")).doesNotContain("DEBRIEF.md");
    }

    private void typeAllEdits(Lab lab) throws IOException {
        copyWhatIsEdited(lab);
        BLOCK.matcher(Files.readString(guide(lab)))
                .results()
                .filter(block -> block.group(1).equals("diff"))
                .forEach(this::typed);
    }

    /** Does what a block says; it then looks as returned. */
    private String typed(MatchResult block) {
        String content = block.group(2);
        switch (block.group(1)) {
            case "diff" -> edit(SourceEdit.read(content));
            case "sh" -> printed = run(content.strip());
            case "text" -> content = lines(SAID_ONCE.negate());
            case "summary" -> content = lines(SUMMARY);
            default -> throw new AssertionError("what is to be done with " + block.group());
        }
        return "```" + block.group(1) + "\n" + content + "```";
    }

    private void edit(SourceEdit edit) {
        Path file = edit.path().map(copy::resolve).orElse(edited);
        try {
            Files.writeString(file, edit.apply(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String run(String command) {
        assertThat(command).startsWith("grading/kit ");
        StringWriter out = new StringWriter();
        Subjects subjects = new Subjects(kit);
        Equipment equipment = new Equipment(
                subjects, subjects, IsolatedSubjects::start, CheckCatalogue::of, SuiteSettings.explaining(), List::of);
        String[] arguments = command.substring("grading/kit ".length()).split(" ");
        Kit.commandLine(equipment).setOut(new PrintWriter(out, true)).execute(arguments);
        return out.toString();
    }

    private String lines(Predicate<String> kept) {
        return printed.lines().filter(kept).map(line -> line + "\n").collect(Collectors.joining());
    }
}
