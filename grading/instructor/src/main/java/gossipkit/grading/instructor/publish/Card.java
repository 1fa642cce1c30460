package gossipkit.grading.instructor.publish;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The card of the exercise: {@code facts.json}, filled in with what the kit knows from elsewhere. */
public final class Card {

    private static final Lab LAB = Labs.flagship();
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private Card() {}

    /**
     * The card of that kit.
     *
     * @param mutants the known mistakes
     */
    public static ObjectNode of(KitFolder kit, List<KnownMutant> mutants) {
        try (Stream<Path> variants = Files.list(kit.variants(LAB))) {
            ObjectNode card = (ObjectNode) JSON.readTree(Resource.text(Card.class, "facts.json"));
            ObjectNode deploy = card.withObject("deploy").put("kit_version", KitVersion.text());
            deploy.withObject("metadata")
                    .put("language_version", KitVersion.javaRelease())
                    .put("xp_base", GradeReport.XP_BASE)
                    .put("xp_bonus_multiplier", (GradeReport.XP_BASE + GradeReport.XP_BONUS) / GradeReport.XP_BASE);
            ObjectNode validation = deploy.withObject("validation").put("pass_mark", LAB.passMark());
            addItems(validation.withArray("items"), LAB.exercise().items());
            addItems(validation.withArray("bonus_items"), LAB.bonusItems());
            ArrayNode passing = validation.withArray("expected_pass");
            variants.filter(Files::isDirectory)
                    .sorted()
                    .forEach(variant -> passing.addObject()
                            .put("subject", path(kit, variant))
                            .put("score", 100.0));
            for (KnownMutant mutant : KnownMutants.of(LAB, mutants)) {
                String diff = path(kit, kit.diffs(LAB).resolve(mutant.id() + ".diff"));
                deploy.withObject("files").put(diff, mutant.title());
                validation
                        .withArray("expected_fail")
                        .addObject()
                        .put("subject", mutant.argument())
                        .put("item", mutant.declared());
            }
            return card;
        } catch (IOException e) {
            throw new GraderFault("cannot write the card: " + e.getMessage(), e);
        }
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
    private static String path(KitFolder kit, Path file) {
        return kit.root().relativize(file).toString().replace('\\', '/');
    }

    /**
     * Reads a card.
     *
     * @throws UsageError if there is no such file, or it is no JSON
     */
    public static JsonNode read(Path file) {
        String name = Harmless.part(file.toString(), Harmless.CHARS_MAX);
        try {
            return JSON.readTree(Files.readString(file));
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw new UsageError(name + " is not JSON, see line " + line + "; kit pack --out FILE writes a new card");
        } catch (IOException e) {
            throw new UsageError("cannot read " + name + "; kit pack --out FILE writes a card");
        }
    }
}
