package gossipkit.grading.core.analysis;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.engine.RunRecorder;
import gossipkit.grading.core.engine.Sample;
import gossipkit.grading.core.engine.SamplePlayer;
import gossipkit.grading.core.engine.Thrown;
import gossipkit.grading.core.explanation.HistoryMinimisation;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.result.ValueMismatch;
import gossipkit.grading.remote.host.CallName;
import gossipkit.tests.Contrast;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the runs in which a survivor answers differently from its original, and makes the shortest a witness. */
final class WitnessSearch {

    /** Comparing stops after this many histories with a difference. More would shrink to about the same run. */
    private static final int HISTORIES_MAX = 8;

    private static final int ANSWER_CHARS_MAX = 600;

    private final ShadowedMutant shadow;
    private final SamplePlayer player;
    private final List<Found> found = new ArrayList<>();
    // The first difference in the latest replay (null if none), its answers, and the recorded calls up to it.
    private ShadowedMutant.Difference difference;
    private ValueMismatch answers;
    private Supplier<Story> story;

    /** @param length the number of the call that differs */
    private record Found(Sample sample, long length) {

        boolean isHistory() {
            return sample.playsHistory();
        }
    }

    WitnessSearch(ShadowedMutant shadow, SamplePlayer player) {
        this.shadow = shadow;
        this.player = player;
    }

    /** Call this before a run is played, to record its first difference. */
    void watch(Sample sample) {
        if (found.stream().filter(Found::isHistory).limit(HISTORIES_MAX).count() < HISTORIES_MAX) {
            shadow.compare(first -> found.add(new Found(sample, first.number())));
        } else {
            shadow.stopComparing();
        }
    }

    /** @param fallbackCheck the check to name if no answer has differed */
    Witness witness(CheckInfo fallbackCheck) {
        long calls = shadow.calls();
        Comparator<Found> byLength = Comparator.comparingLong(Found::length);
        Optional<Sample> history =
                found.stream().filter(Found::isHistory).min(byLength).map(earliest -> minimised(earliest.sample()));
        Optional<Sample> exampleTest =
                found.stream().filter(one -> !one.isHistory()).min(byLength).map(Found::sample);
        return Stream.concat(history.stream(), exampleTest.stream())
                .map(sample -> Witness.of(sample.check(), calls, replayWithDiagram(sample)))
                .min(Comparator.comparingLong(
                        witness -> witness.run().map(Witness.Run::length).orElse(Long.MAX_VALUE)))
                .orElse(Witness.of(fallbackCheck, calls, Optional.empty()));
    }

    private Sample minimised(Sample sample) {
        player.bind(null);
        compareUntilDifference(() -> {});
        HistoryMinimisation minimisation = new HistoryMinimisation(player, sample.check(), sample.arguments());
        HistoryMinimisation.Shortest shortest = minimisation.shortest(outcome -> {
            boolean differs = difference != null;
            compareUntilDifference(() -> {});
            return differs;
        });
        return new Sample(sample.check(), shortest.arguments(), sample.calls());
    }

    private Optional<Witness.Run> replayWithDiagram(Sample sample) {
        try (RunRecorder recorder = new RunRecorder()) {
            compareUntilDifference(() -> story = recorder.untilAnswer());
            player.bind(recorder);
            player.play(sample.check(), sample.arguments(), recorder);
        }
        Token token = new Token(sample.check().id(), player.seed(), SampleJson.write(sample.arguments()));
        return Optional.ofNullable(difference)
                .map(last -> new Witness.Run(
                        last.number(),
                        Harmless.line(Legible.line(call(last)), Harmless.CHARS_MAX),
                        Optional.of(answers),
                        Diagram.of(story.get(), Optional.of(last.member())).map(Diagram::text),
                        token.toString()));
    }

    private void compareUntilDifference(Runnable atDifference) {
        difference = null;
        shadow.compare(first -> {
            difference = first;
            // Format the answers now, because the check may clear a collection that it gets.
            answers = answers(first);
            atDifference.run();
            shadow.halt();
        });
    }

    private static String call(ShadowedMutant.Difference difference) {
        return difference.call() + (difference.member().equals(CallName.NAMELESS) ? "" : " of " + difference.member());
    }

    private static ValueMismatch answers(ShadowedMutant.Difference difference) {
        CallOutcome original = difference.original();
        CallOutcome mutant = difference.mutant();
        return ValueMismatch.of(text(original, mutant), text(mutant, original))
                .within(ANSWER_CHARS_MAX, ANSWER_CHARS_MAX);
    }

    private static String text(CallOutcome answer, CallOutcome other) {
        if (answer.thrown() != null) {
            return "throws " + Thrown.typeOf(answer.thrown());
        }
        return answer.value() == null ? "returns" : Contrast.text(answer.value(), other.value());
    }
}
