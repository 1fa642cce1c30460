package gossipkit.grading.core.grade;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Verifies that a lab's reference gets full points, since every learner would lose what the reference loses. */
public final class ReferenceCheck {
    private final Path passFolder;

    /** A reason why the reference misses full points or a pass; {@code check} is empty if no check is the cause. */
    public record Loss(Optional<String> check, Failure failure) {
        private static Loss of(String cause) {
            return new Loss(Optional.empty(), Failure.of(cause));
        }

        public static Loss of(CheckReport failed) {
            return new Loss(
                    Optional.of(failed.id()),
                    failed.message().map(Message::failure).orElse(Failure.of("it did not run")));
        }

        public String text() {
            return check.map(id -> id + " fails: ").orElse("")
                    + failure.expected()
                            .map(text -> "expected " + text + ", found ")
                            .orElse("")
                    + failure.found();
        }
    }

    /** @param passFolder a folder with an entry for each seed with which the reference has lost nothing */
    ReferenceCheck(Path passFolder) {
        this.passFolder = passFolder;
    }

    /** Keeps passes in the user's cache. {@code sandbox} is the sandbox's name; empty if the reference has none. */
    public static ReferenceCheck of(SubjectSources reference, CheckCatalogue checks, Optional<String> sandbox) {
        Lab lab = checks.lab();
        Sha256 hash = new Sha256()
                .addPart(Fingerprint.ofSuite(lab.id(), true))
                .addPart(reference.codeHash())
                .addPart(
                        lab.java() + " " + lab.terms().dropped() + lab.marking().suffixOfChecks())
                .addPart(ThisJava.home() + " " + Runtime.version() + " " + sandbox);
        checks.guarantees().stream().map(CheckInfo::id).filter(lab::decidesPass).forEach(hash::addPart);
        return new ReferenceCheck(
                UserCache.writable(UserCache.folder().resolve("references")).resolve(hash.hex()));
    }

    /** Whether a pass with any seed is cached. */
    public boolean hasPassed() {
        return Files.exists(passFolder);
    }

    /** Runs the grade unless a pass is cached. A loss is never cached, since the machine may be its cause. */
    public List<Loss> losses(Seed seed, Supplier<List<Loss>> grade) {
        File passed = entry(seed);
        List<Loss> losses = passed.exists() ? List.of() : grade.get();
        if (losses.isEmpty()) {
            // On a full disk this does nothing, and the next command grades the reference again.
            passed.mkdirs();
        }
        return losses;
    }

    /** Drops a cached pass, so that the next command grades the reference again and repeats its warnings. */
    public void forget(Seed seed) {
        entry(seed).delete();
    }

    private File entry(Seed seed) {
        return passFolder.resolve(new Sha256().add(seed.toString()).hex()).toFile();
    }

    /** What the reference loses in tasks, bonus and guarantees. Throws a {@link GraderFault} if grading breaks. */
    public static List<Loss> grade(
            Ungradable.Attempt<LoadedSubject> reference, CheckCatalogue checks, Seed seed, Progress progress) {
        try (LoadedSubject subject = reference.run()) {
            return lossesIn(new Grader(checks, SuiteSettings.forReference())
                    .grade(subject, seed.value(), Optional.empty(), progress));
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return List.of(Loss.of(why.reason()));
        }
    }

    private static List<Loss> lossesIn(GradeReport report) throws Ungradable {
        if (report.verdict() != Verdict.GRADED) {
            throw new Ungradable(
                    report.verdict(), "the reference", report.reason().orElseThrow());
        }
        List<Loss> losses = new ArrayList<>();
        report.allFailures().forEach(check -> losses.add(Loss.of(check)));
        report.unmetGuarantees().forEach(check -> losses.add(Loss.of(check)));
        report.bonusProblem().ifPresent(problem -> losses.add(Loss.of("the bonus cannot be graded: " + problem)));
        report.items().stream()
                .filter(task -> task.checks().isEmpty() && task.item().hasPoints())
                .forEach(task -> losses.add(Loss.of("the task " + task.item().id() + " has points, but no check")));
        return losses;
    }
}
