package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.export.Problem;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.exam.Examiner;
import gossipkit.grading.instructor.exam.Reply;
import gossipkit.grading.instructor.exam.Viva;
import gossipkit.grading.instructor.exam.VivaFolder;
import gossipkit.grading.instructor.exam.VivaMarks;
import gossipkit.grading.instructor.exam.VivaText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit viva}. */
@Command(
        name = "viva",
        description = {
            "Write five questions about a submission's code, to see whether its author understands it.",
            "Prints them with the answers, for an oral exam."
        },
        exitCodeList = {
            "0:done; with --answers: all have passed",
            "1:with --answers: not all have passed",
            "2:wrong usage",
            "3:a submission cannot be run, or too little of it works",
            "4:the grader itself failed"
        })
final class VivaCommand extends Subcommand {

    @Parameters(paramLabel = "SUBMISSION", description = "As for kit grade. With --class: a folder, as for kit batch.")
    private String subject;

    @Option(names = "--class", description = "Examine all submissions in the folder.")
    private boolean wholeClass;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write the questions for learners, and your copies with the answers, there.")
    private Path out;

    @Option(
            names = "--answers",
            paramLabel = "PATH",
            description = "Mark the answers in this file or folder. Use the same seed as for the questions.")
    private Path answers;

    @Mixin
    private Options.WhichLab lab;

    @Mixin
    private Options.AnySeed seed;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    private final Map<String, Viva> byFolder = new LinkedHashMap<>();
    private final List<Problem> without = new ArrayList<>();

    @Override
    protected ExitStatus execute() {
        if (wholeClass && out == null) {
            throw new UsageError("--class needs --out: a folder for the questions and marks");
        }
        Optional.ofNullable(out).ifPresent(HandoutGuard::requireOutside);
        Optional<Set<Reply>> replies = Optional.ofNullable(answers)
                .map(place -> Reply.allIn(place, why -> terminal.notice("skipped: " + why)));
        Seed chosen = seed.seed();
        List<Submission> all = wholeClass ? ofClass() : List.of(Submissions.single(subject));
        Optional<Subject> named = wholeClass || lab.isGiven() && !isOfKit()
                ? Optional.empty()
                : Optional.of(equipment.subjects().parse(subject));
        Lab asked = named.map(Subject::lab).orElseGet(lab::one);
        asked.requireCodeFor("viva");
        Optional<VivaFolder> folder =
                Optional.ofNullable(out).map(path -> new VivaFolder(path, asked, chosen, backups));
        examine(all, named, asked, chosen.value());
        return replies.isPresent() ? mark(replies.get(), folder) : ask(folder);
    }

    private void examine(List<Submission> all, Optional<Subject> named, Lab asked, long number) {
        try (ProgressLine progress = terminal.progress("submissions");
                IsolatedSubjects isolated = unsafe.start(equipment.isolated(), !isOfKit())) {
            Examiner examiner = new Examiner(asked, equipment.mutants().get(), equipment.subjects(), isolated);
            for (Submission one : all) {
                progress.ended(all.indexOf(one), all.size());
                try {
                    byFolder.put(
                            one.folder(),
                            examiner.examine(isOfKit() ? named.orElseThrow().sources() : one.read(asked), number));
                } catch (Ungradable why) {
                    without.add(new Problem(
                            one.name(), why.reason().lines().findFirst().orElse("")));
                }
            }
        }
    }

    private List<Submission> ofClass() {
        Submissions found = Submissions.in(Path.of(subject), out);
        terminal.println(found.naming());
        return found.all();
    }

    private boolean isOfKit() {
        return !wholeClass && SubjectFinder.isOfKit(subject);
    }

    private ExitStatus ask(Optional<VivaFolder> folder) {
        if (folder.isEmpty()) {
            byFolder.values().forEach(viva -> terminal.print(VivaText.forExaminer(viva)));
        } else if (!byFolder.isEmpty()) {
            List<String> filledIn = folder.get().writeQuestions(byFolder);
            terminal.print(Labs.settings().terms().headingLine());
            terminal.println("vivas: " + byFolder.size());
            terminal.println("for learners: " + folder.get().learners() + ", a folder for each");
            terminal.println("with the answers, only for you: " + folder.get().answers());
            if (!filledIn.isEmpty()) {
                terminal.notice("these vivas stay as they were, because their viva.txt may have answers: "
                        + String.join(", ", filledIn) + ". To renew one, move that file away");
            }
        }
        without.forEach(problem -> terminal.notice("no viva for " + problem));
        return without.isEmpty() ? ExitStatus.OK : ExitStatus.UNGRADABLE;
    }

    private ExitStatus mark(Set<Reply> replies, Optional<VivaFolder> folder) {
        VivaMarks marks = new VivaMarks(replies);
        byFolder.values().forEach(marks::add);
        without.forEach(problem -> marks.addWithoutMark(problem.name(), "no viva: " + problem.reason()));
        folder.ifPresent(files -> files.writeMarks(marks));
        terminal.print(Labs.settings().terms().headingLine() + marks.text());
        return marks.allPassed() ? ExitStatus.OK : ExitStatus.BELOW;
    }
}
