package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.TimedOut;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Branches;
import gossipkit.tests.viva.Scene;
import gossipkit.tests.viva.Stage;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A scene with its numbers chosen, to be played by one class after another.
 *
 * @param variation chooses the numbers
 */
record Situation(Scene scene, long variation, KillSwitch killSwitch) {

    /** An answer that hangs on a fair coin looks certain in one of 32,768 situations. */
    private static final int STREAMS = 16;

    /** What a class does here, unless it crashes or leaves it to chance. */
    Optional<Stage> certain(LoadedSubject subject) {
        return play(subject, 0, Branches.AS_WRITTEN)
                .filter(first -> IntStream.range(1, STREAMS)
                        .allMatch(stream -> play(subject, stream, Branches.AS_WRITTEN)
                                .map(Stage::answer)
                                .equals(Optional.of(first.answer()))));
    }

    /** Its answer if that condition comes out the other way during the question; empty if it crashes then. */
    Optional<String> turned(LoadedSubject subject, int condition) {
        return play(subject, 0, condition).map(Stage::answer);
    }

    /** Whether a class that gives that answer evaluates the condition during the question. */
    boolean reaches(LoadedSubject subject, int condition, String answer) {
        return !turned(subject, -condition).equals(Optional.of(answer));
    }

    private Optional<Stage> play(LoadedSubject subject, long stream, int condition) {
        Binding.bind(subject, variation);
        Stage stage = new Stage(variation, stream, () -> subject.instances().turn(condition));
        try {
            return killSwitch.call(() -> play(subject, stage));
        } catch (TimedOut hung) {
            subject.abandonRun();
            return Optional.empty();
        }
    }

    private Optional<Stage> play(LoadedSubject subject, Stage stage) {
        try {
            subject.instances().turn(Branches.AS_WRITTEN);
            scene.script().accept(stage);
            return Optional.of(stage);
        } catch (GraderFault fault) {
            throw fault;
        } catch (RuntimeException | Error crashed) {
            // It threw, or did not do what the script builds on. A grade reports that; here it only means no question.
            return Optional.empty();
        } finally {
            subject.endRun();
        }
    }
}
