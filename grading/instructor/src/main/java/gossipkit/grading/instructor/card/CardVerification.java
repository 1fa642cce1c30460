package gossipkit.grading.instructor.card;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.mutation.MutantRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Whether a card is true: what it expects to pass passes, and what it expects to fail fails. */
public final class CardVerification {

    private static final String VALIDATION = "/deploy/validation";
    private static final long SEED = 1;
    private static final int SHOWN_MAX = 5;

    private final KitFolder kit;
    private final Subjects subjects;
    private final List<KnownMutant> mutants;
    private final Grader grader;

    /**
     * @param kit whose card it is to be
     * @param mutants the known mistakes
     * @param grader of the card's lab; need not explain failures
     */
    public CardVerification(KitFolder kit, List<KnownMutant> mutants, Grader grader) {
        this.kit = kit;
        this.subjects = new Subjects(kit);
        this.mutants = KnownMutants.of(grader.lab(), mutants);
        this.grader = grader;
    }

    /**
     * @param card what {@link Card#read} returned
     * @param listener told about each finding as it is made
     * @param progress told about each mutant that is done
     * @return whether the card is true
     * @throws GraderFault if that could not be examined
     */
    public boolean run(JsonNode card, Consumer<Finding> listener, Progress progress) {
        Optional<EarlierCard> earlier = EarlierCard.of(card);
        earlier.map(old -> old.followMoves(mutants))
                .orElse(List.of())
                .forEach(note -> listener.accept(new Finding("note on this card of an earlier release", true, note)));
        List<KnownMutant> named = earlier.map(old -> old.mutants(mutants)).orElse(mutants);
        ObjectNode ownCard = Card.of(kit, grader.lab(), named);
        earlier.ifPresent(old -> old.narrow(ownCard));
        JsonNode own = ownCard.at(VALIDATION);
        Finding known = finding(
                "the card names this kit's tasks, points and mutants",
                named.size() + " mutants",
                differences(earlier.map(EarlierCard::json).orElse(card).at(VALIDATION), own));
        listener.accept(known);
        if (!known.kept()) {
            return false;
        }
        // From here on, the card says the same as the kit.
        JsonNode pass = own.get("expected_pass");
        Finding passing = finding("what the card expects to pass passes", pass.size() + " subjects", wrongScores(pass));
        listener.accept(passing);
        JsonNode fail = own.get("expected_fail");
        Finding failing = finding(
                "what the card expects to fail fails, where it says",
                fail.size() + " subjects",
                Stream.concat(wrongScores(fail).stream(), wrongMutants(named, progress))
                        .toList());
        listener.accept(failing);
        return passing.kept() && failing.kept();
    }

    private static Finding finding(String promise, String detail, List<String> wrong) {
        int more = wrong.size() - SHOWN_MAX;
        String shown = String.join("; ", wrong.subList(0, Math.min(wrong.size(), SHOWN_MAX)))
                + (more > 0 ? "; and " + more + " more" : "");
        return new Finding(
                promise, wrong.isEmpty(), wrong.isEmpty() ? detail : Harmless.line(shown, Harmless.CHARS_MAX));
    }

    private static List<String> differences(JsonNode card, JsonNode own) {
        List<String> inCard = values("validation", card).toList();
        List<String> inKit = values("validation", own).toList();
        return Stream.concat(
                        inCard.stream().filter(one -> !inKit.contains(one)).map(one -> one + " only in the card"),
                        inKit.stream().filter(one -> !inCard.contains(one)).map(one -> one + " only in this kit"))
                .toList();
    }

    /** All values with their places. In lists, the id or subject names the place, so that order does not matter. */
    private static Stream<String> values(String place, JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream().flatMap(part -> values(place + "." + part.getKey(), part.getValue()));
        }
        if (node.isArray()) {
            return node.valueStream().flatMap(part -> values(place + " " + name(part), part));
        }
        // A platform may write 100.0 as 100.
        return Stream.of(place + " is " + (node.isNumber() ? node.asDouble() : node));
    }

    private static String name(JsonNode element) {
        return element.path("id").asString(element.path("subject").asString(""));
    }

    private List<String> wrongScores(JsonNode expected) {
        List<String> wrong = new ArrayList<>();
        for (JsonNode subject : expected) {
            if (subject.has("score")) {
                String name = subject.get("subject").asString("");
                GradeReport report = report(name);
                String bonus = report.bonus().toString();
                String scored = report.score() + " and bonus " + bonus;
                String right = subject.get("score") + " and bonus "
                        + subject.path("bonus").asString(bonus);
                if (!scored.equals(right)) {
                    wrong.add(name + " gets " + scored + ", not " + right);
                }
            }
        }
        return wrong;
    }

    private Stream<String> wrongMutants(List<KnownMutant> named, Progress progress) {
        return new MutantRun(subjects, grader, SEED, 1)
                .results(named, progress).stream()
                        .filter(result -> !result.isKilledAsDeclared())
                        .map(result -> "mutant:" + result.mutant().id() + " does not fail "
                                + result.mutant().declared() + ": " + result.status());
    }

    private GradeReport report(String subject) {
        String argument = SubjectFinder.isOfKit(subject)
                ? subject
                : kit.root().resolve(subject).toString();
        try (LoadedSubject loaded = subjects.load(argument)) {
            return grader.grade(loaded, SEED, Optional.empty());
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }
}
