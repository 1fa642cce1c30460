package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.replay.TokenMigration;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the arguments of {@code kit replay} to the code and the runs to repeat.
 *
 * @param tokens the runs to repeat; empty if only a check is known
 * @param check the check to run anew, if there are no tokens
 * @param remembered whether the tokens come from the subject's last grade, so that a check's name repeats its run
 * @param seed the seed for the check, if the check replaces a token of an earlier release
 */
record ReplayTarget(
        Subject subject, List<Token> tokens, Optional<CheckInfo> check, boolean remembered, Optional<Long> seed) {

    private static final String LAST = "last";
    private static final String COMMAND = "replay";

    private ReplayTarget(Subject subject, List<Token> tokens, Optional<CheckInfo> check, boolean remembered) {
        this(subject, tokens, check, remembered, Optional.empty());
    }

    /**
     * @param run {@code last}, the name of a check, or a token
     * @param ownSeed whether the user chose a seed, and so does not ask for the run of the last grade
     * @throws UsageError if there is no such run
     */
    static ReplayTarget of(LabChoice labs, String run, Optional<Subject> named, boolean ownSeed) {
        Equipment equipment = labs.equipment();
        named.ifPresent(subject -> subject.requireGradableBy(COMMAND));
        if (Labs.has(run)) {
            Labs.of(run).requireCodeFor(COMMAND);
        }
        if (run.equals(LAST)) {
            return last(equipment, named.map(labs::asLastGraded));
        }
        Optional<Token> given = run.indexOf(Token.SEPARATOR) < 0 ? Optional.empty() : Optional.of(Token.parse(run));
        String checkId = given.map(Token::checkId).orElse(run);
        Subject subject = named.map(one -> labs.forRun(one, checkId, given))
                .orElseGet(() -> given.map(labs::forToken).orElseGet(() -> labs.forCheck(run)));
        subject.requireGradableBy(COMMAND);
        requireCheckInLab(subject.lab(), checkId, run);
        Optional<TokenMigration> migrated =
                TokenMigration.of(run, equipment.checks().apply(subject.lab()));
        if (migrated.isPresent()) {
            ErrorLine.notice(migrated.get().notice(), labs.err());
            ReplayTarget translated =
                    of(labs, migrated.get().run(), Optional.of(subject), ownSeed || given.isPresent());
            return new ReplayTarget(
                    subject,
                    translated.tokens(),
                    translated.check(),
                    translated.remembered(),
                    migrated.get().seed());
        }
        if (given.isPresent()) {
            return new ReplayTarget(subject, List.of(given.get()), Optional.empty(), false);
        }
        CheckInfo check = labs.check(subject.lab(), run).orElseThrow(() -> noSuchCheck(subject.lab(), run));
        return LastGrades.of(equipment.kit())
                .failure(subject, run)
                .filter(token -> !ownSeed)
                .map(token -> new ReplayTarget(subject, List.of(token), Optional.empty(), true))
                .orElseGet(() -> new ReplayTarget(subject, List.of(), Optional.of(check), false));
    }

    /** @throws UsageError if learners write only tests in all labs of this kit */
    static void requireLabWithCode() {
        if (Labs.all().stream().allMatch(Lab::isTestsOnly)) {
            Labs.flagship().requireCodeFor(COMMAND);
        }
    }

    private static UsageError noSuchCheck(Lab lab, String run) {
        return new UsageError(
                LearnersView.isNameOfHiddenCheck(run)
                        ? "this kit has no hidden check " + run
                                + ": only the instructor can replay one, with the --course that the report was graded with"
                        : "the lab " + lab + " has no check " + run + lab.noteOnMarking(run)
                                + ": name a check as a report shows it, a token, or last");
    }

    private static void requireCheckInLab(Lab lab, String checkId, String run) {
        LabChoice.requireNotDropped(lab, LabChoice.itemOf(checkId));
        if (lab.terms().dropsCheck(checkId)) {
            throw Replay.droppedCheck(checkId);
        }
        List<Lab> owners = LabChoice.withItem(LabChoice.itemOf(checkId));
        if (!owners.isEmpty() && !owners.contains(lab)) {
            owners.get(0).requireCodeFor(COMMAND);
            throw new UsageError("the lab " + lab + " has no check " + checkId + "; for the lab " + owners.get(0)
                    + ", run: " + KitCommand.of(COMMAND, run, owners.get(0)));
        }
    }

    /** Resolves {@code last}. A subject without a stored grade gets the runs of the newest grade in its lab. */
    private static ReplayTarget last(Equipment equipment, Optional<Subject> named) {
        List<LastGrades.Grade> grades = LastGrades.of(equipment.kit()).all().stream()
                .filter(grade -> named.isEmpty() || named.get().lab().equals(grade.lab()))
                .toList();
        if (grades.isEmpty()) {
            requireLabWithCode();
            List<Lab> withCode =
                    Labs.all().stream().filter(one -> !one.isTestsOnly()).toList();
            // A placeholder would invite the name of a tests-only lab.
            String lab = named.map(subject -> subject.lab().id())
                    .orElse(
                            withCode.equals(Labs.all())
                                    ? "LAB"
                                    : withCode.get(0).id());
            throw new UsageError("nothing to replay: no grade is stored yet; first run " + KitCommand.of("grade", lab));
        }
        LastGrades.Grade grade = grades.stream()
                .filter(one -> named.filter(one::isOf).isPresent())
                .findFirst()
                .orElse(grades.get(0));
        List<Token> tokens =
                grade.mistakes().isEmpty() ? grade.unwritten().stream().limit(1).toList() : grade.mistakes();
        if (tokens.isEmpty()) {
            throw new UsageError("nothing to replay: the last grade of " + grade.subject() + " shows no failing run");
        }
        Subject subject = named.orElseGet(
                () -> equipment.subjects().inLab(equipment.subjects().parse(grade.subject()), grade.lab()));
        return new ReplayTarget(subject, tokens, Optional.empty(), grade.isOf(subject));
    }
}
