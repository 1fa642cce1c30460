package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.report.text.FilesText;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A viva as text: with the answers for an oral exam, and without them for the learner to fill in. */
public final class VivaText {

    private static final int WIDTH = 100;

    private VivaText() {}

    /** With the right answers, the whole runs, and whose the wrong answers are. */
    public static String forExaminer(Viva viva) {
        return "Viva of " + viva.name() + ", with the answers. " + Viva.PASS_MARK + " of " + Viva.QUESTIONS + " pass.\n"
                + Labs.settings().terms().headingLine()
                + viva.files()
                        .map(files -> String.join("\n", FilesText.lines(files)) + "\n")
                        .orElse("")
                + each(viva, (number, question) -> asked(question, SourceLine::toString) + "\n" + solution(question));
    }

    /** With a line for each answer, as {@link Reply} reads it. */
    public static String forLearner(Viva viva) {
        return "viva: " + viva.code() + "\n" + Labs.settings().terms().headingLine() + "\n" + Viva.TASK
                + "\nWrite two letters after each \"answer\", such as: b x. Then hand in this file.\n"
                + questions(viva);
    }

    static String questions(Viva viva) {
        return each(viva, (number, question) -> asked(question, SourceLine::place) + "\nanswer " + number + ": \n");
    }

    private static String each(Viva viva, BiFunction<Integer, Question, String> body) {
        StringBuilder text = new StringBuilder();
        int number = 0;
        for (Question question : viva.questions()) {
            text.append("\nQuestion ").append(++number).append('\n').append(body.apply(number, question));
        }
        return Harmless.withoutCommands(text.toString());
    }

    private static String asked(Question question, Function<SourceLine, String> told) {
        String wrapped = question.text().replaceAll("(.{1," + WIDTH + "})( |$)", "$1\n");
        return wrapped.indent(2) + "\n" + question.situation().text().indent(2) + "\n"
                + question.answers().stream()
                        .map(answer -> choice(question.letter(answer), answer.text()))
                        .collect(Collectors.joining())
                + "\n  " + Question.WHERE + "\n"
                + question.lines().stream()
                        .map(line -> choice(question.letter(line), told.apply(line)))
                        .collect(Collectors.joining());
    }

    private static String solution(Question question) {
        String wrong = question.answers().stream()
                .flatMap(answer -> answer.mutant().stream()
                        .map(mutant -> choice(
                                question.letter(answer),
                                "is the mutant: " + mutant.title()
                                        + (mutant.rule().isEmpty() ? "" : " (" + mutant.rule() + ")"))))
                .collect(Collectors.joining());
        return "  Correct: " + question.key() + "\n" + wrong + "\n"
                + question.truth().run().text().indent(2) + "\n  Decided at " + question.deciding()
                + "\n  If a condition there came out the other way:\n"
                + question.otherwise().indent(5);
    }

    private static String choice(String letter, String text) {
        return "  " + letter + ") " + text.indent(5).stripLeading();
    }
}
