package gossipkit.grading.cli;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.quiz.QuizJson;
import gossipkit.grading.quiz.QuizReport;
import gossipkit.grading.quiz.QuizText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit quiz}. */
@Command(
        name = "quiz",
        description = {
            "Grade your answers to exercise/swim/QUIZ.md, and explain them.",
            "A learners' kit only has the answers to the first five questions."
        },
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {
            "0:passed; in a learners' kit: you have answered all questions",
            "1:not passed; in a learners' kit: some questions are open",
            "2:wrong usage, or a line that is not an answer",
            "4:the grader itself failed"
        })
final class QuizCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file with your answers (default: exercise/swim/quiz.txt).")
    private Path file;

    @Option(names = "--json", description = "Print only JSON.")
    private boolean json;

    QuizCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        KitFolder kit = equipment.kit();
        if (!Files.exists(kit.quiz())) {
            throw new UsageError("this kit has no quiz: it comes with the lab swim");
        }
        QuizReport report = QuizReport.of(kit, file == null ? kit.quizAnswers() : file);
        spec.commandLine().getOut().print(json ? QuizJson.of(report) : QuizText.of(report, Terminal.paint(spec)));
        spec.commandLine().getOut().flush();
        boolean fine = report.isMarked() ? report.passed() : report.open().isEmpty();
        return (fine ? ExitStatus.OK : ExitStatus.BELOW).code();
    }
}
