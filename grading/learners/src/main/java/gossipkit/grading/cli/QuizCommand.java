package gossipkit.grading.cli;

import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.quiz.AnswerSheet;
import gossipkit.grading.quiz.QuizFiles;
import gossipkit.grading.quiz.QuizJson;
import gossipkit.grading.quiz.QuizReport;
import gossipkit.grading.quiz.QuizText;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit quiz}. */
@Command(
        name = "quiz",
        description = {
            "Grade your answers to a lab's QUIZ.md, and explain them.",
            "A handout has the answers to the first five questions. Only your instructor has the others."
        },
        exitCodeList = {
            "0:passed; if this kit lacks some answers: you have answered all questions",
            "1:not passed; if this kit lacks some answers: some questions are open",
            "2:wrong usage, or a line that is not an answer",
            "4:the grader itself failed"
        })
final class QuizCommand extends Subcommand {

    @Parameters(
            index = "0",
            paramLabel = "LAB",
            arity = "0..1",
            description = "Name of the lab (default: the lab that FILE names, or else the same as for kit grade).")
    private String labOrFile;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file with your answers (default: exercise/LAB/quiz.txt). You can give FILE without LAB.")
    private Path file;

    @Option(names = "--json", description = "Print only JSON.")
    private boolean json;

    @Override
    protected ExitStatus execute() {
        QuizReport report = grade();
        terminal.print(json ? QuizJson.of(report) : QuizText.of(report, terminal.paint()));
        boolean fine = report.isMarked() ? report.passed() : report.open().isEmpty();
        return fine ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private QuizReport grade() {
        if (file != null) {
            return gradeFile(Labs.of(labOrFile), file);
        }
        if (labOrFile != null && namesFile(labOrFile)) {
            Path sheet = Path.of(labOrFile);
            return gradeFile(AnswerSheet.labOf(sheet).map(Labs::of).orElseGet(Labs::flagship), sheet);
        }
        QuizFiles quiz = quiz(labOrFile == null ? Labs.flagship() : Labs.of(labOrFile));
        return QuizReport.of(quiz, quiz.sheet());
    }

    /** A plain word is a lab, unless there is a file of that name. */
    private static boolean namesFile(String argument) {
        return !argument.matches(LabName.REGEX) || Files.isRegularFile(Path.of(argument));
    }

    private QuizReport gradeFile(Lab lab, Path sheet) {
        AnswerSheet.labOf(sheet).filter(other -> !other.equals(lab.id())).ifPresent(other -> {
            throw new UsageError("this file has answers to the quiz of the lab " + other + ", not " + lab
                    + ": leave out the lab, or choose another file");
        });
        return QuizReport.of(quiz(lab), sheet);
    }

    private QuizFiles quiz(Lab lab) {
        QuizFiles quiz = new QuizFiles(equipment.kit(), lab);
        if (!quiz.exists()) {
            throw new UsageError("this kit has no quiz for the lab " + lab + ": there is no " + quiz.page());
        }
        return quiz;
    }
}
