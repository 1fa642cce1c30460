package gossipkit.grading.instructor.card;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A lab's {@link Card} (its JSON description for a learning platform) from another
 * version of the kit. Such a card is valid if each of its claims still holds, even if this kit has more.
 */
public final class EarlierCard {

    private static final String EXPECTED_PASS = "/deploy/validation/expected_pass";
    private static final String EXPECTED_FAIL = "/deploy/validation/expected_fail";
    private static final String SUBJECT = "subject";
    private static final String ITEM = "item";
    private static final String MOVED = "moved-mutants.tsv";

    private final JsonNode card;

    private EarlierCard(JsonNode card) {
        this.card = card.deepCopy();
        for (JsonNode expected : this.card.at(EXPECTED_PASS)) {
            if (expected instanceof ObjectNode one && one.path(SUBJECT).isString()) {
                String subject = one.get(SUBJECT).asString("");
                one.put(SUBJECT, subject.replaceFirst("^(mutants/variants/)([^/]+)$", "$1" + Labs.FLAGSHIP + "/$2"));
            }
        }
    }

    /** @return empty if this version of the kit wrote the card */
    public static Optional<EarlierCard> of(JsonNode card) {
        String version = card.at("/deploy/kit_version").asString(KitVersion.text());
        return version.equals(KitVersion.text()) ? Optional.empty() : Optional.of(new EarlierCard(card));
    }

    /** The card with this kit's paths: a variant that old cards list without a lab is the flagship lab's. */
    public JsonNode json() {
        return card;
    }

    /** Updates the expected task of each mutant that has since moved to another task, and returns a note on each. */
    public List<String> followMoves(List<KnownMutant> all) {
        List<String> moved = Resource.text(EarlierCard.class, MOVED).lines().toList();
        List<String> notes = new ArrayList<>();
        for (KnownMutant mutant : all) {
            if (find(EXPECTED_FAIL, mutant.argument()).orElse(null) instanceof ObjectNode expected) {
                String item = expected.path(ITEM).asString("");
                if (!item.equals(mutant.declared()) && moved.contains(mutant.id() + "\t" + item)) {
                    expected.put(ITEM, mutant.declared());
                    notes.add(mutant.argument() + " now counts for " + mutant.declared() + ", not for " + item);
                }
            }
        }
        return notes;
    }

    /** The mutants that the card names, each declared for the task that the card expects it to fail. */
    public List<KnownMutant> mutants(List<KnownMutant> all) {
        List<KnownMutant> named = new ArrayList<>();
        for (KnownMutant mutant : all) {
            find(EXPECTED_FAIL, mutant.argument())
                    .map(expected -> expected.path(ITEM).asString(""))
                    .filter(item -> Labs.whole(mutant.lab().id()).item(item).isPresent())
                    .ifPresent(item -> named.add(withDeclaredTask(mutant, item)));
        }
        return named;
    }

    private static KnownMutant withDeclaredTask(KnownMutant old, String item) {
        return new KnownMutant(
                old.lab(), old.id(), old.title(), old.rule(), old.origin(), item, old.belief(), old.wrong());
    }

    /** Removes from {@code own}, this kit's card, the correct solutions that the earlier card does not name. */
    public void narrow(ObjectNode own) {
        own.withArray(EXPECTED_PASS)
                .removeIf(expected ->
                        find(EXPECTED_PASS, expected.path(SUBJECT).asString("")).isEmpty());
    }

    private Optional<JsonNode> find(String list, String subject) {
        return card.at(list)
                .valueStream()
                .filter(expected -> expected.path(SUBJECT).asString("").equals(subject))
                .findFirst();
    }
}
