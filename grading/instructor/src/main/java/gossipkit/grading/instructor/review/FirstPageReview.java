package gossipkit.grading.instructor.review;

import gossipkit.grading.core.lab.CheckCatalogue;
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

    private void reviewStatements() {
        String instructions = LabFileText.read(kit.instructions(lab).resolve("README.md"))
                .text()
                .replaceAll("[`*]", "")
                .replaceAll("\\s+", " ");
        for (Clause statement : page.statements().values()) {
            if (!instructions.contains(statement.sentence())) {
                addFlaw(statement.id(), "must quote README.md, which does not say \"" + statement.sentence() + "\"");
            }
            LabYamlReview.problemOfCountOrWording(statement.hints()).ifPresent(what -> addFlaw(statement.id(), what));
        }
    }

    private void addFlaw(String check, String what) {
        flaws.add(card.flaw(check + " " + what, "\npage:", " " + check + ":"));
    }
}
