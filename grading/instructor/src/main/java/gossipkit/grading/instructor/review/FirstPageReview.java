package gossipkit.grading.instructor.review;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CheckMethod;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.FirstPage;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks for {@code kit verify} that the key {@code page} of lab.yaml fits the properties and the instructions. */
final class FirstPageReview {

    private final KitFolder kit;
    private final Lab lab;
    private final FirstPage page;
    private final LabFileText card;
    private final List<Flaw> flaws = new ArrayList<>();

    private FirstPageReview(KitFolder kit, Lab lab) {
        this.kit = kit;
        this.lab = lab;
        this.page = lab.page().orElseThrow();
        this.card = LabFileText.card(kit, lab);
    }

    static Finding review(KitFolder kit, Lab lab) {
        FirstPageReview review = new FirstPageReview(kit, lab);
        review.reviewProperties();
        review.reviewSharedChecks();
        review.reviewStatements();
        return Finding.of(
                "each property quotes the first page", review.page.statements().size() + " properties", review.flaws);
    }

    private void reviewProperties() {
        List<String> ids = CheckCatalogue.pageClasses(lab).stream()
                .flatMap(type -> CheckMethod.in(type).stream())
                .map(CheckMethod::id)
                .sorted()
                .toList();
        ids.stream()
                .filter(id -> !page.statements().containsKey(id))
                .forEach(id -> flaws.add(card.flaw("list the property " + id + ", or it does not run", "\npage:")));
        page.statements().keySet().stream()
                .filter(id -> !ids.contains(id))
                .forEach(id -> addFlaw(id, "is no check in the package gossipkit.tests." + lab + ".page"));
        for (Item task : lab.exercise().items()) {
            if (ids.stream().noneMatch(id -> id.startsWith(task.id() + "."))) {
                flaws.add(card.flaw("the task " + task.id() + " needs a property", "\npage:"));
            }
        }
    }

    /** What a course adds to the lab has the words that its author gives it. */
    private void reviewSharedChecks() {
        CheckCatalogue catalogue = CheckCatalogue.unverified(lab);
        List<String> ids = Stream.concat(catalogue.base().stream(), catalogue.guarantees().stream())
                .filter(check -> !check.hidden() && !ActiveCourse.adds(lab.id(), check.type()))
                .map(CheckInfo::id)
                .toList();
        ids.stream()
                .filter(id -> lab.statement(id).isEmpty())
                .forEach(id -> flaws.add(
                        card.flaw("list " + id + " below \"shared\", or its failures cite the rules", "\npage:")));
        page.shared().keySet().stream()
                .filter(id -> !ids.contains(id) && !lab.terms().dropsCheck(id))
                .forEach(id -> addFlaw(id, "is no check that runs with \"rules: page\""));
    }

    private void reviewStatements() {
        String instructions = LabFileText.read(kit.instructions(lab).resolve("README.md"))
                .text()
                .split(FirstPage.END_HEADING)[0]
                .replaceAll("[`*]", "")
                .replaceAll("\\s+", " ");
        Stream.concat(page.shared().values().stream(), page.statements().values().stream())
                .distinct()
                .forEach(statement -> reviewStatement(statement, instructions));
    }

    private void reviewStatement(Clause statement, String instructions) {
        for (String quote : statement.sentence().split(" \\.\\.\\. ")) {
            if (!instructions.contains(quote)) {
                addFlaw(statement.id(), "must quote README.md, whose first page does not say \"" + quote + "\"");
            }
        }
        LabYamlReview.problemOfCountOrWording(statement.hints()).ifPresent(what -> addFlaw(statement.id(), what));
        statement.hints().stream()
                .flatMap(hint -> Stream.of(hint.split("\\W+")))
                .filter(word -> lab.rule(word).isPresent() && !instructions.contains(word))
                .forEach(rule -> addFlaw(statement.id(), "cites the rule " + rule + ", which the first page lacks"));
    }

    private void addFlaw(String check, String what) {
        flaws.add(card.flaw(check + " " + what, "\npage:", " " + check + ":"));
    }
}
