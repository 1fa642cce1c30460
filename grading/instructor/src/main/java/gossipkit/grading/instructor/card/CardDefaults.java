package gossipkit.grading.instructor.card;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.HandoutForm;
import java.time.Duration;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The default content of a lab's {@link Card}, the JSON that describes the lab to a learning platform. */
final class CardDefaults {

    private CardDefaults() {}

    static ObjectNode of(KitFolder kit, Lab lab) {
        ObjectNode card = JsonNodeFactory.instance.objectNode();
        ObjectNode deploy = card.withObject("deploy")
                .put("schema", 1)
                .put("kit_version", "")
                .put("exercise_slug", lab.id());
        addMetadata(deploy.withObject("metadata"), lab);
        deploy.put("command", KitCommand.IN_FILES.line("grade", "SUBJECT", "--json"));
        ObjectNode files = deploy.withObject("files")
                .put(Card.path(kit, kit.instructions(lab).resolve("README.md")), "the instructions")
                .put(
                        Card.path(kit, kit.exercise(lab).resolve(lab.exercise().file())),
                        "the starter: the one file to hand in");
        HandoutForm.of(lab).apiFolder().ifPresent(folder -> files.put(folder, "the API types"));
        files.put("tests/src/main/java/gossipkit/tests/" + lab, "the checks of all tasks")
                .put(Card.path(kit, kit.solution(lab)), "the reference")
                .put(Card.path(kit, kit.variants(lab)), "correct implementations unlike the reference")
                .put(KitCommand.SCRIPT, "the command line");
        ObjectNode reference = Card.expect(card, "pass", Subject.Reference.argumentFor(lab));
        reference.put("score", 100.0);
        lab.bonus().ifPresent(bonus -> reference.put("bonus", 100.0));
        Card.expect(card, "fail", Subject.Starter.argumentFor(lab)).put("score", 0.0);
        return card;
    }

    private static void addMetadata(ObjectNode metadata, Lab lab) {
        Lab.Hours hours = lab.hours();
        metadata.put("exercise_id", lab.id())
                .put("exercise_name", lab.id())
                .put("concept_name", lab.title())
                .put("type", "code")
                .put("language", "java")
                .put("duration_minutes", Duration.ofHours(hours.pass()).toMinutes())
                .put("duration_info", hours.pass() + " hours to pass, and " + hours.all() + " hours for 100 points.");
    }
}
