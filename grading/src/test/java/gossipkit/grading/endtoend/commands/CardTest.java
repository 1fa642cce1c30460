package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.endtoend.releases.Release;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.card.Card;
import gossipkit.grading.instructor.card.CardVerification;
import gossipkit.grading.instructor.card.EarlierCard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class CardTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final List<KnownMutant> MUTANTS = KnownMutants.of(Swim.LAB, new KnownMutants(KIT).list());

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int kit(String... arguments) {
        CommandLine kit = Kit.commandLine(Equipment.ofKit());
        return kit.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments);
    }

    private JsonNode card() {
        out.getBuffer().setLength(0);
        assertThat(kit("pack")).isZero();
        return JsonMapper.builder().build().readTree(out.toString()).get("deploy");
    }

    private static List<String> texts(JsonNode array, String field) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(element -> element.path(field).asString())
                .toList();
    }

    @Test
    void namesTheItemsWithTheirPoints() throws IOException {
        JsonNode items = card().at("/validation/items");

        assertThat(texts(items, "id"))
                .containsExactly(
                        Swim.item("bootstrap").id(),
                        "probe_cycle",
                        "ping_ack",
                        "suspicion_timeout",
                        "indirect_probe",
                        "refutation",
                        "dead_transition",
                        "metadata_propagation",
                        "leave",
                        "fanout_limit");
        assertThat(texts(items, "points").stream().mapToInt(Integer::parseInt).sum())
                .isEqualTo(100);
        assertThat(texts(card().at("/validation/bonus_items"), "id"))
                .containsExactly("anti_entropy", "piggyback_priority", "dynamic_suspicion", "auto_tune");
    }

    @Test
    void tellsTheSameHoursAsTheInstructions() throws IOException {
        String hours = card().at("/metadata/duration_info").asString();

        assertThat(hours).isNotEmpty();
        Path page = KIT.root().resolve("exercise/swim/README.md");
        assertThat(Files.readString(page).replace('\n', ' ')).contains("plan " + hours);
    }

    @Test
    void namesWhatPassesAndWhatFails() throws IOException {
        JsonNode validation = card().get("validation");

        assertThat(texts(validation.get("expected_pass"), "subject"))
                .containsExactly(
                        "solution",
                        "mutants/variants/swim/all-timers",
                        "mutants/variants/swim/frugal",
                        "mutants/variants/swim/generous",
                        "mutants/variants/swim/one-class",
                        "mutants/variants/swim/plain-lists");
        assertThat(texts(validation.get("expected_fail"), "subject"))
                .startsWith("exercise", "mutant:no-indirect-probe")
                .hasSize(MUTANTS.size() + 1);
    }

    @Test
    void everyFileThatItNamesIsThere() throws IOException {
        JsonNode files = card().get("files");

        assertThat(files).hasSizeGreaterThan(MUTANTS.size());
        files.propertyNames()
                .forEach(file -> assertThat(KIT.root().resolve(file)).exists());
    }

    @Test
    void eachLabHasACardThatTellsItsLabAndNamesOnlyFilesThatAreThere() {
        for (Lab lab : Labs.all()) {
            JsonNode card = Card.of(KIT, lab, new KnownMutants(KIT).list());

            assertThat(Card.labOf(card)).isEqualTo(lab);
            assertThat(card.at("/deploy/validation/items"))
                    .hasSameSizeAs(lab.exercise().items());
            card.at("/deploy/files")
                    .propertyNames()
                    .forEach(file -> assertThat(KIT.root().resolve(file)).exists());
        }
    }

    @Test
    @Tag("weekly")
    void aCardOfAnEarlierVersionIsTrueWithoutTheMutantsAndVariantsThatCameLater() throws IOException {
        Lab lab = Labs.of("versions");
        ObjectNode card = Card.of(
                KIT, lab, KnownMutants.of(lab, new KnownMutants(KIT).list()).subList(0, 1));
        card.withObject("deploy").put("kit_version", "1.0.0");
        ((ArrayNode) card.at("/deploy/validation/expected_pass"))
                .removeIf(one -> one.get("subject").asString().startsWith("mutants/"));
        Path file = Files.writeString(folder.resolve("card.json"), card.toString());

        assertThat(kit("verify", "--pack", file.toString())).as(out + " " + err).isZero();
        assertThat(out.toString()).contains(": 1 mutants", "passes: 1 subjects");
    }

    @Test
    void aCardOfAnEarlierVersionMayNameTheItemThatAMutantHadThenButNoOther() throws IOException {
        KnownMutant moved = new KnownMutants(KIT).known("open-pings-are-kept");
        JsonNode card = Card.of(KIT, Swim.LAB, List.of(moved));
        ((ObjectNode) card.get("deploy")).put("kit_version", "1.0.0");
        ObjectNode expected = (ObjectNode) card.at("/deploy/validation/expected_fail/1");

        expected.put("item", "leave");
        assertThat(EarlierCard.of(card).orElseThrow().followMoves(List.of(moved)))
                .isEmpty();

        expected.put("item", "probe_cycle");
        EarlierCard earlier = EarlierCard.of(card).orElseThrow();
        assertThat(earlier.followMoves(List.of(moved)))
                .containsExactly("mutant:open-pings-are-kept now counts for ping_ack, not for probe_cycle");
        assertThat(earlier.mutants(List.of(moved))).containsExactly(moved);
    }

    @ParameterizedTest
    @MethodSource(Release.EACH)
    void eachMutantOfAReleasedCardHasItsItemOrIsListedAsMoved(Release release) {
        List<KnownMutant> all = new KnownMutants(KIT).list();
        Path file = release.file("printed/card.json");
        EarlierCard card = EarlierCard.of(Card.read(file)).orElseThrow();

        card.followMoves(all);

        assertThat(card.mutants(all)).hasSizeGreaterThan(50).isSubsetOf(all);
    }

    @Test
    void aCardThatNamesNoLabIsAboutSwim() {
        ObjectNode card = Card.of(KIT, Swim.LAB, MUTANTS);
        card.withObject("deploy").remove("lab");

        assertThat(Card.labOf(card)).isEqualTo(Swim.LAB);
    }

    @Test
    void nothingInItIsLeftToBeFilledIn() throws IOException {
        JsonNode card = card();

        assertThat(card.get("kit_version").asString()).isEqualTo(KitVersion.text());
        assertThat(card.at("/metadata/language_version").asString()).isEqualTo("25");
        assertThat(card.at("/metadata/xp_base").asInt()).isEqualTo(200);
        assertThat(card.at("/metadata/xp_bonus_multiplier").asInt()).isEqualTo(3);
    }

    @Test
    void isWrittenWithTheSameBytesEachTime() throws IOException {
        Path file = folder.resolve("new/card.json");
        assertThat(kit("pack", "--out", file.toString())).isZero();
        assertThat(out.toString()).isEmpty();
        card();

        assertThat(file).hasContent(out.toString());
        assertThat(file.getParent().toFile().list()).containsExactly("card.json");
    }

    @Test
    void aCardOfSomethingElseIsBrokenAndSaysWhere() throws IOException {
        assertBroken(
                "expected_fail mutant:unheard-of.item is \"leave\" only in the card",
                validation -> ((ArrayNode) validation.get("expected_fail"))
                        .addObject()
                        .put("subject", "mutant:unheard-of")
                        .put("item", "leave"));
        assertBroken(
                "expected_fail mutant:ack-from-anyone.subject is \"mutant:ack-from-anyone\" only in this kit",
                validation -> remove(validation.get("expected_fail"), "mutant:ack-from-anyone"));
        assertBroken(
                "points is 20.0 only in the card; validation.items refutation.points is 15.0 only in this kit",
                validation -> ((ObjectNode) validation.get("items").get(5)).put("points", 20));
        assertBroken(
                "expected_fail mutant:no-indirect-probe.item is \"leave\" only in the card",
                validation -> ((ObjectNode) validation.get("expected_fail").get(1)).put("item", "leave"));
        assertBroken(
                "expected_pass solution.score is 99.0 only in the card",
                validation -> ((ObjectNode) validation.get("expected_pass").get(0)).put("score", 99.0));
        assertBroken("pass_mark is 70.0 only in this kit", validation -> validation.remove("pass_mark"));
    }

    private void assertBroken(String where, Consumer<ObjectNode> change) throws IOException {
        ObjectNode card = Card.of(KIT, Swim.LAB, MUTANTS);
        change.accept((ObjectNode) card.at("/deploy/validation"));
        Path file = Files.writeString(folder.resolve("card.json"), card.toString());
        out.getBuffer().setLength(0);

        assertThat(kit("verify", "--pack", file.toString())).as(where).isOne();
        assertThat(out.toString())
                .startsWith("BROKEN  ")
                .contains(": validation")
                .contains(where)
                .hasLineCount(1);
    }

    private static void remove(JsonNode array, String subject) {
        for (var elements = array.iterator(); elements.hasNext(); ) {
            if (elements.next().get("subject").asString().equals(subject)) {
                elements.remove();
            }
        }
    }

    @Test
    void whatIsNoCardIsMisuse() throws IOException {
        Path file = folder.resolve("card.json");
        assertThat(kit("verify", "--pack", file.toString())).isEqualTo(2);
        Files.writeString(file, "{\n\"deploy\": }");
        assertThat(kit("verify", "--pack", file.toString())).isEqualTo(2);
        assertThat(err.toString().lines())
                .containsExactly(
                        "kit: cannot read " + file + "; kit pack --out FILE writes a card",
                        "kit: " + file + " is not JSON, see line 2; kit pack --out FILE writes a new card");
    }

    @Test
    @Tag("weekly")
    void isProvenByGradingWhatItNames() {
        Lab lab = Labs.of("versions");
        KnownMutant first = new KnownMutants(KIT).known("a-delete-answers-nothing-new");
        KnownMutant elsewhere =
                new KnownMutant(lab, first.id(), first.title(), first.rule(), first.origin(), "compare", "", "");
        List<KnownMutant> mutants = List.of(elsewhere, new KnownMutants(KIT).known("a-merge-never-removes"));
        List<Finding> findings = new ArrayList<>();

        boolean kept = new CardVerification(
                        KIT, mutants, new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly()))
                .run(Card.of(KIT, lab, mutants), findings::add, Progress.NONE);

        assertThat(kept).isFalse();
        assertThat(findings)
                .containsExactly(
                        new Finding("the card names this kit's tasks, points and mutants", true, "2 mutants"),
                        new Finding("what the card expects to pass passes", true, "4 subjects"),
                        new Finding(
                                "what the card expects to fail fails, where it says",
                                false,
                                "mutant:a-delete-answers-nothing-new does not fail compare: KILLED"));
    }
}
