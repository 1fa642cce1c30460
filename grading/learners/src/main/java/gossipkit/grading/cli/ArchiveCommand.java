package gossipkit.grading.cli;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.HostArchive;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit archive}: makes the {@link ClassArchives}, for {@code grading/kit}. */
@Command(name = "archive", hidden = true, description = "Write archives of loaded classes, for faster starts.")
final class ArchiveCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "An empty folder.")
    private Path folder;

    @Option(names = "--train", description = "Be the run that is recorded.")
    private boolean train;

    @Override
    protected ExitStatus execute() throws IOException, InterruptedException {
        KitFolder kit = equipment.kit();
        Lab lab = Labs.flagship();
        Subjects subjects = equipment.subjects();
        // By its path, so that it is not remembered as the learner's last score.
        Path sources = kit.isLearners() ? kit.exercise(lab) : kit.solution(lab);
        if (train) {
            Stream.of(sources, kit.exercise(lab)).distinct().forEach(this::grade);
            return ExitStatus.OK;
        }
        try {
            HostArchive.write(folder, subjects.compile(subjects.find(sources).base()), this::runSomeChecks);
        } catch (Ungradable notYet) {
            return ExitStatus.UNGRADABLE;
        }
        List<String> training = new ArrayList<>(InheritedSettings.flags(kit.root()));
        training.addAll(List.of(Kit.class.getName(), "archive", "--train", "."));
        ClassArchives.write(folder, training);
        return ExitStatus.OK;
    }

    private void runSomeChecks(LoadedSubject subject) {
        List<CheckInfo> checks = equipment.checks().apply(subject.lab()).base().stream()
                // A call that throws needs classes of its own.
                .filter(check -> check.essential() || check.id().contains("null"))
                .toList();
        equipment.suite(subject.lab()).run(subject, 1, checks, Progress.NONE);
    }

    private void grade(Path sources) {
        try (TemporaryFolder out = TemporaryFolder.create("archive")) {
            Kit.commandLine(equipment).execute("grade", sources.toString(), "--isolation=none", "--out=" + out.path());
        }
    }
}
