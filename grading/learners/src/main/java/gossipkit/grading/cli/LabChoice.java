package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.replay.TokenMigration;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the lab and the code for a command that names no subject, or whose subject has code of several labs. If
 * several labs fit, {@code err} is told the choice. Only a path can hold several; other subjects are "of the kit".
 */
record LabChoice(Equipment equipment, PrintWriter err) {

    /** The id of a check starts with the id of its task. */
    static String itemOf(String checkId) {
        return checkId.replaceFirst("\\..*", "");
    }

    /** The labs that have a task with that id. The id of the guarantees matches each lab that has guarantees. */
    static List<Lab> withItem(String itemId) {
        return Labs.all().stream()
                .filter(lab -> lab.item(itemId).isPresent()
                        || lab.terms().drops(itemId)
                        || itemId.equals(Item.GUARANTEES.id())
                                && !lab.guarantees().isEmpty())
                .toList();
    }

    /** @throws UsageError if the course has dropped the task */
    static void requireNotDropped(Lab lab, String itemId) {
        if (lab.terms().drops(itemId)) {
            throw new UsageError("this course does not grade "
                    + (itemId.equals(Item.GUARANTEES.id()) ? "the guarantees" : "the task " + itemId) + " of the lab "
                    + lab);
        }
    }

    /** The learner's code of the default lab, which is called the flagship. */
    Subject defaultSubject() {
        return learnersCode(Labs.flagship());
    }

    /** @throws UsageError if the named subject has no code of that lab, but of another */
    Subject forLab(Lab lab, Optional<String> argument) {
        Subject subject = argument.map(name -> inLab(parse(name, lab), lab)).orElseGet(() -> learnersCode(lab));
        if (!subject.lab().equals(lab)) {
            throw new UsageError("\"" + subject.argument() + "\" has code of the lab " + subject.lab()
                    + ", but none of the lab " + lab + ": leave out --lab, or name other code");
        }
        return subject;
    }

    /** Teachers often call the project that they import "exercise", which is also the kit's word for the starter. */
    private Subject parse(String argument, Lab lab) {
        Path folder = Path.of("exercise").toAbsolutePath();
        if (argument.equals("exercise")
                && !lab.equals(Labs.flagship())
                && Files.isDirectory(folder)
                && !folder.startsWith(equipment.kit().root())
                && !equipment.kit().exercise(lab).startsWith(folder)) {
            err.println("kit: grading the folder " + folder + ". For the starter, run " + KitCommand.of("grade", lab));
            err.flush();
            return equipment.subjects().parse("./exercise");
        }
        return equipment.subjects().parse(argument);
    }

    /** A path may hold several labs. Returns its code for the lab that was last graded at that path. */
    Subject asLastGraded(Subject named) {
        return named.isOfKit()
                ? named
                : lastGraded(Labs.all(), grade -> grade.isAt(named))
                        .map(lab -> inLab(named, lab))
                        .orElse(named);
    }

    /** Picks the lab at a path that has the check. If several have it, prefers the lab in which it failed. */
    Subject forRun(Subject named, String checkId, Optional<Token> token) {
        if (named.isOfKit()) {
            return named;
        }
        List<Lab> labs = prefer(withCheck(checkId), lab -> token.isEmpty() || fits(token.get(), lab));
        Predicate<Token> isWantedRun = failed -> token.isEmpty() || token.get().equals(failed);
        Optional<Lab> graded = lastGraded(
                labs,
                grade -> grade.isAt(named)
                        && grade.failure(checkId).filter(isWantedRun).isPresent());
        for (Lab lab : graded.map(List::of).orElseGet(() -> prefer(labs, named.lab()::equals))) {
            Subject part = inLab(named, lab);
            if (part.lab().equals(lab)) {
                return part;
            }
        }
        return named;
    }

    private Subject inLab(Subject subject, Lab lab) {
        return equipment.subjects().inLab(subject, lab);
    }

    /** The learner's code in a lab that has this task. The next two methods do so for a check and a token. */
    Subject forItem(String itemId) {
        return choose(withItem(itemId), "task " + itemId);
    }

    Subject forCheck(String checkId) {
        List<Lab> labs = withCheck(checkId);
        return choose(lastGraded(labs, grade -> grade.failure(checkId).isPresent()), labs, "check " + checkId);
    }

    Subject forToken(Token token) {
        List<Lab> labs = prefer(withCheck(token.checkId()), lab -> fits(token, lab));
        return choose(
                lastGraded(labs, grade -> grade.failure(token.checkId()).equals(Optional.of(token))),
                labs,
                "check " + token.checkId());
    }

    /** If the graded lab is untouched, a hint with the grade command for each lab that the learner has begun. */
    String hintOnBegunLabs(Lab graded) {
        StarterChanges starters = new StarterChanges(equipment.kit());
        if (starters.hasWork(graded)) {
            return "";
        }
        String commands = Labs.all().stream()
                .filter(starters::hasWork)
                .map(lab -> "    " + KitCommand.of("grade", lab) + "\n")
                .collect(Collectors.joining());
        return commands.isEmpty()
                ? ""
                : "\n  This is the lab " + graded + ", which you have not begun. For your own work, run:\n" + commands;
    }

    private List<Lab> withCheck(String checkId) {
        return prefer(
                withItem(itemOf(checkId)),
                lab -> check(lab, checkId).isPresent()
                        || lab.terms().droppedChecks().contains(checkId));
    }

    /** The check with that id, or with that name in a learner's report. */
    Optional<CheckInfo> check(Lab lab, String name) {
        CheckCatalogue checks = equipment.checks().apply(lab);
        return checks.check(name).or(() -> LearnersView.hiddenCheck(name, checks));
    }

    private boolean fits(Token token, Lab lab) {
        return check(lab, token.checkId())
                .filter(check -> TokenMigration.fits(token, check))
                .isPresent();
    }

    private Optional<Lab> lastGraded(List<Lab> labs, Predicate<LastGrades.Grade> wanted) {
        return LastGrades.of(equipment.kit()).all().stream()
                .filter(grade -> labs.contains(grade.lab()) && wanted.test(grade))
                .map(LastGrades.Grade::lab)
                .findFirst();
    }

    private Subject choose(Optional<Lab> preferred, List<Lab> labs, String what) {
        return preferred.map(this::learnersCode).orElseGet(() -> choose(labs, what));
    }

    /** A begun lab comes first, then the default lab, then the lab that was graded last. */
    private Subject choose(List<Lab> labs, String what) {
        if (labs.isEmpty()) {
            return defaultSubject();
        }
        List<Lab> begun = prefer(labs, new StarterChanges(equipment.kit())::isBegun);
        List<Lab> best = prefer(begun, Labs.flagship()::equals);
        Lab lab = lastGraded(best, grade -> true).orElse(best.get(0));
        if (begun.size() > 1) {
            err.println("kit: the labs " + begun.stream().map(Lab::id).collect(Collectors.joining(", "))
                    + " each have a " + what + ". Using " + lab + "; for another lab, add its name to the command");
            err.flush();
        }
        return learnersCode(lab);
    }

    /** The labs that pass the test, or all if none does. */
    private static List<Lab> prefer(List<Lab> labs, Predicate<Lab> test) {
        List<Lab> passing = labs.size() > 1 ? labs.stream().filter(test).toList() : labs;
        return passing.isEmpty() ? labs : passing;
    }

    private Subject learnersCode(Lab lab) {
        return equipment.subjects().parse(Subject.Starter.argumentFor(lab));
    }
}
