package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.HiddenSeedOption;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.exam.Bug;
import gossipkit.grading.instructor.exam.BugDetector;
import gossipkit.grading.instructor.exam.Hunt;
import gossipkit.grading.instructor.exam.HuntMarker;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit hunt}. */
@Command(
        name = "hunt",
        description = {
            "Give each learner code with a different bug to find, show with a test, and fix.",
            "With --mark, mark what they have handed in. A new hunt without --lab is about " + Labs.FLAGSHIP + "."
        },
        exitCodeList = {"0:done", "2:wrong usage", "4:the grader itself failed"})
final class HuntCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "The folder of the hunt: what learners get, and their marks.")
    private Path folder;

    @Option(
            names = "--mark",
            paramLabel = "SUBMISSIONS",
            description = "The folder with the submissions, as for kit batch.")
    private Path submissions;

    @Mixin
    private Options.WhichLab named;

    @Mixin
    private GradebookOptions gradebook;

    @Mixin
    private HiddenSeedOption secret;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    @Override
    protected ExitStatus execute() {
        gradebook.requireRoster();
        Seed seed = secret.seed()
                .orElseThrow(() ->
                        new UsageError("a hunt needs --hidden-seed FILE. Make one: " + HiddenSeedOption.HOW_TO_MAKE));
        if (named.isGiven()) {
            named.one().requireCodeFor("hunt");
        }
        ResultsFormat.requireKnown(folder);
        Hunt hunt = new Hunt(results(), Optional.of(named.one()).filter(any -> named.isGiven()), equipment.kit());
        return submissions == null ? deal(hunt, gradebook.roster(terminal::notice), seed) : mark(hunt, seed);
    }

    private RecordedFolder results() {
        return new RecordedFolder(folder, backups);
    }

    private ExitStatus deal(Hunt hunt, Roster roster, Seed seed) {
        Lab lab = hunt.task().lab();
        List<Bug> bugs = Bug.all(equipment.kit(), lab);
        // Learners look for their bug with the course's checks, and the detailed ones mark the fix.
        Predicate<Bug> isNoticed = noticedBy(lab, seed);
        if (lab.marking() == Marking.PAGE) {
            isNoticed = isNoticed.and(noticedBy(lab.with(Marking.RULES), seed));
        }
        if (bugs.stream().noneMatch(isNoticed)) {
            throw new UsageError("the lab " + lab
                    + " has no mutants that the checks of its graded tasks notice, so there are no bugs to deal out");
        }
        if (Files.notExists(equipment.kit().bugs(lab))) {
            terminal.notice("there is no " + equipment.kit().bugs(lab) + ", so the bugs are in the reference:"
                    + " whoever has seen the reference finds them by comparing");
        }
        int inKit = Bug.all(equipment.kit(), Labs.whole(lab.id())).size();
        gradebook.migrate(results(), lab, MarkingScheme.Work.HUNT).forEach(terminal::notice);
        ResultsFormat.write(OutputFolder.ownerOnly(folder).path());
        int now = hunt.deal(roster, bugs, isNoticed, seed.value());
        lab.terms().course().ifPresent(this::say);
        say("learners: " + roster.learners().size() + ", new in this hunt: " + now + ", different bugs in the kit: "
                + inKit + (inKit == bugs.size() ? "" : ", in the graded tasks: " + bugs.size()));
        say("for learners: " + hunt.learners() + ", a folder for each");
        say("who has which bug, only for you: " + hunt.key());
        return ExitStatus.OK;
    }

    private Predicate<Bug> noticedBy(Lab lab, Seed seed) {
        return new BugDetector(equipment.outcomes(lab), equipment.loader(), seed.value())::notices;
    }

    private ExitStatus mark(Hunt hunt, Seed seed) {
        if (Files.notExists(hunt.key())) {
            throw new UsageError("there is no hunt in " + folder + ": run this command without --mark first");
        }
        Lab lab = hunt.task().lab();
        KeptOptions kept = gradebook.terms(results(), lab, MarkingScheme.Work.HUNT, terminal::notice);
        kept.seed(Optional.of(seed));
        GradebookOptions.Opened opened =
                gradebook.open(lab, MarkingScheme.Work.HUNT, submissions, kept, Optional.empty(), hunt::addFolderNames);
        opened.keep();
        Submissions handedIn = opened.submissions();
        Gradebook marks = opened.gradebook();
        lab.terms().course().ifPresent(this::say);
        say(handedIn.naming());
        opened.evidence().forEach(this::say);
        ExitStatus status = ExitStatus.OK;
        try (IsolatedSubjects subjects = unsafe.start(equipment.isolated(), true);
                IsolatedTests tests = IsolatedTests.start()) {
            unsafe.check(tests.box(), true);
            HuntMarker marker = new HuntMarker(
                    hunt.task(),
                    // The bugs break the detailed rules, which a short lab might not notice.
                    equipment.outcomes(lab.with(Marking.RULES)),
                    equipment.outcomes(Labs.whole(lab.id())),
                    new OwnTestsGrader(equipment.kit(), lab),
                    subjects,
                    tests,
                    seed.value());
            for (Submission one : handedIn.all()) {
                try {
                    mark(one, hunt, marker, marks);
                } catch (GraderFault fault) {
                    say(one.name() + ": the grader itself failed: " + fault.getMessage());
                    marks.withhold(one.name(), "the grader itself failed: run the command again");
                    status = ExitStatus.FAULT;
                }
            }
        }
        marks.export().write(results());
        opened.showChanges(terminal::print);
        marks.export().summary(folder).lines().forEach(this::say);
        opened.terms().repeatWarnings();
        return status;
    }

    private void mark(Submission submission, Hunt hunt, HuntMarker marker, Gradebook marks) {
        String name = submission.name();
        List<Learner> authors = marks.ledger().ownersOf(name);
        if (authors.isEmpty()) {
            return;
        }
        Optional<Bug> bug = hunt.bugOf(authors.get(0));
        if (authors.size() > 1) {
            marks.withhold(name, name + " is the work of a team, but in a hunt each learner has a bug of their own");
        } else if (bug.isEmpty()) {
            marks.withhold(name, "got no bug in this hunt: use the same roster as at its beginning");
        } else {
            try {
                Score score = marker.mark(submission, bug.get());
                marks.enter(name, MarkingScheme.Work.HUNT, score);
                say(name + ": " + score.points() + ", " + score.result().replaceAll("\\s+", " "));
            } catch (Ungradable why) {
                marks.withhold(name, "no score: " + why.reason());
            }
        }
    }

    private void say(String line) {
        terminal.println(Harmless.line(line, Harmless.CHARS_MAX));
    }
}
