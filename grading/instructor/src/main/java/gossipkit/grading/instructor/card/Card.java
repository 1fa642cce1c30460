package gossipkit.grading.instructor.card;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.mutation.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The card of a lab, for a learning platform: what the kit knows of the lab, and the facts that its author adds. */
public final class Card {

    private static final ObjectReader READER = Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private Card() {}

    /**
     * The card of a lab in that kit.
     *
     * @param mutants the known mistakes, of whatever lab
     * @throws UsageError if the lab's file of facts is no JSON
     */
    public static ObjectNode of(KitFolder kit, Lab lab, List<KnownMutant> mutants) {
        ObjectNode card = facts(kit, lab);
        ObjectNode deploy =
                card.withObject("deploy").put("kit_version", KitVersion.text()).put("lab", lab.id());
        int bonusXp = lab.bonus().isPresent() ? GradeReport.XP_BONUS : 0;
        deploy.withObject("metadata")
                .put("language_version", Integer.toString(lab.java().number()))
                .put("xp_base", GradeReport.XP_BASE)
                .put("xp_bonus_multiplier", (GradeReport.XP_BASE + bonusXp) / GradeReport.XP_BASE);
        ObjectNode validation = deploy.withObject("validation").put("pass_mark", lab.passMark());
        addItems(validation.withArray("items"), lab.exercise().items());
        addItems(validation.withArray("bonus_items"), lab.bonusItems());
        for (Path variant : Samples.folders(kit.variants(lab))) {
            expect(card, "pass", path(kit, variant)).put("score", 100.0);
        }
        for (KnownMutant mutant : KnownMutants.of(lab, mutants)) {
            deploy.withObject("files").put(path(kit, kit.sourceOf(mutant)), mutant.title());
            expect(card, "fail", mutant.argument()).put("item", mutant.declared());
        }
        return card;
    }

    /**
     * The lab that a card is about. One that names none is about the flagship.
     *
     * @throws UsageError if this kit has no such lab
     */
    public static Lab labOf(JsonNode card) {
        JsonNode lab = card.at("/deploy/lab");
        return Labs.whole(lab.isMissingNode() ? Labs.flagship().id() : lab.asString(""));
    }

    private static ObjectNode facts(KitFolder kit, Lab lab) {
        ObjectNode card = CardDefaults.of(kit, lab);
        Path file = kit.cardFacts(lab);
        if (Files.exists(file)) {
            JsonNode own = read(file, "correct it");
            if (!own.path("deploy").isObject()) {
                throw new UsageError(file + " must be an object with the field \"deploy\", as kit pack prints it");
            }
            return withDefaults((ObjectNode) own, card);
        }
        return card;
    }

    /** Own fields keep their order. The list of files is taken whole: an author may leave some out. */
    private static ObjectNode withDefaults(ObjectNode own, ObjectNode defaults) {
        defaults.properties().forEach(field -> {
            JsonNode present = own.putIfAbsent(field.getKey(), field.getValue());
            if (present instanceof ObjectNode inner
                    && field.getValue() instanceof ObjectNode more
                    && !field.getKey().equals("files")) {
                withDefaults(inner, more);
            }
        });
        return own;
    }

    /** Adds a subject to those that must "pass" or "fail", and returns its entry. */
    static ObjectNode expect(ObjectNode card, String outcome, String subject) {
        ArrayNode expected = card.withArray("/deploy/validation/expected_" + outcome);
        return expected.addObject().put("subject", subject);
    }

    private static void addItems(ArrayNode array, List<Item> items) {
        for (Item item : items) {
            array.addObject()
                    .put("id", item.id())
                    .put("category", item.category())
                    .put("points", item.points());
        }
    }

    /** Below the kit's root, and the same on every system. */
    static String path(KitFolder kit, Path file) {
        return PathOrder.nameIn(kit.root(), file);
    }

    /**
     * Reads a card.
     *
     * @throws UsageError if there is no such file, or it is no JSON
     */
    public static JsonNode read(Path file) {
        return read(file, "kit pack --out FILE writes a new card");
    }

    private static JsonNode read(Path file, String advice) {
        String name = Harmless.part(file.toString(), Harmless.CHARS_MAX);
        try {
            return READER.readTree(TextFile.contentOf(file));
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw new UsageError(name + " is not JSON, see line " + line + "; " + advice);
        } catch (IOException e) {
            throw new UsageError("cannot read " + name + "; kit pack --out FILE writes a card");
        }
    }
}
