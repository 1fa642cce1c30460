package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.quiz.QuizFiles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import picocli.CommandLine.Help;

/** Checks for {@code kit verify} that each sh block of a lab's debrief prints the lines of its text block. */
final class DebriefReview {

    private static final String REQUIREMENT = "the debrief's experiments print its answers";
    private static final int EXPERIMENTS_MIN = 3;

    private final Equipment equipment;
    private final Lab lab;
    private final LabFileText page;
    private final List<MatchResult> experiments;
    private final List<MatchResult> answers;

    DebriefReview(Equipment equipment, Lab lab) {
        this.equipment = equipment;
        this.lab = lab;
        this.page = LabFileText.read(equipment.kit().instructions(lab).resolve("DEBRIEF.md"));
        this.experiments = page.blocks("sh");
        this.answers = page.blocks("text");
    }

    Finding review() {
        if (!page.exists()) {
            return Finding.of(REQUIREMENT, LabReview.NONE, List.of());
        }
        List<Flaw> flaws = flawsOfThePage();
        if (experiments.size() == answers.size()) {
            for (int index = 0; index < experiments.size(); index++) {
                run(experiments.get(index), answers.get(index)).ifPresent(flaws::add);
            }
        }
        return Finding.of(REQUIREMENT, experiments.size() + " experiments", flaws);
    }

    /** The flaws that show without running a command. */
    List<Flaw> flawsOfThePage() {
        List<Flaw> flaws = new ArrayList<>();
        if (experiments.size() < EXPERIMENTS_MIN || experiments.size() != answers.size()) {
            flaws.add(page.flaw("it needs three or more sh blocks, and a text block for each; it has "
                    + experiments.size() + " and " + answers.size()));
        }
        if (new QuizFiles(equipment.kit(), lab).exists() && !page.text().contains("](QUIZ.md)")) {
            flaws.add(page.flaw("it does not link to QUIZ.md"));
        }
        return flaws;
    }

    private Optional<Flaw> run(MatchResult experiment, MatchResult answer) {
        StringWriter printed = new StringWriter();
        int line = page.lineAt(experiment.start(1));
        for (String command : experiment.group(1).lines().toList()) {
            Optional<String> problem = command.isBlank() ? Optional.empty() : execute(command, printed);
            if (problem.isPresent()) {
                return Optional.of(new Flaw(page.path(), line, problem.get()));
            }
            line++;
        }
        return firstMissingLine(answer, withSingleSpaces(printed.toString()));
    }

    /** Runs a command with the reference in place of the learner's class. Returns what went wrong. */
    private Optional<String> execute(String command, StringWriter printed) {
        List<String> words =
                new ArrayList<>(List.of(command.strip().replace("\"", "").split(" +")));
        String reference = Subject.Reference.argumentFor(lab);
        if (words.size() < 3
                || !words.get(0).equals(KitCommand.SCRIPT)
                || !List.of(lab.id(), reference).contains(words.get(2))) {
            return Optional.of("a command must begin with: " + KitCommand.IN_FILES.line("COMMAND", lab));
        }
        if (words.get(2).equals(lab.id())) {
            words.set(2, "solution:" + lab);
        }
        StringWriter errors = new StringWriter();
        int status = Kit.commandLine(equipment)
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(errors))
                .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                .execute(words.stream().skip(1).toArray(String[]::new));
        printed.write(errors.toString());
        String why =
                errors.toString().lines().findFirst().map(first -> ": " + first).orElse("");
        return status == 0
                ? Optional.empty()
                : Optional.of("with the reference, it ends with exit code " + status + why);
    }

    private Optional<Flaw> firstMissingLine(MatchResult answer, String printed) {
        int from = 0;
        int line = page.lineAt(answer.start(1));
        for (String excerpt : withSingleSpaces(answer.group(1)).lines().toList()) {
            int found = printed.indexOf(excerpt, from);
            if (found < 0) {
                return Optional.of(new Flaw(page.path(), line, "the reference does not print: " + excerpt.strip()));
            }
            from = found + excerpt.length();
            line++;
        }
        return Optional.empty();
    }

    private static String withSingleSpaces(String text) {
        return text.replaceAll(" +", " ");
    }
}
