package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Looks for false alarms: the reference and each correct variant must pass all checks with every seed, far
 * below the limits of steps.
 */
final class RightSolutions {

    private static final int FAILURES_SHOWN_MAX = 10;

    /** More seeds than that are shared among the cores. */
    private static final int SEEDS_HERE_MAX = 50;

    private final Subjects subjects;
    private final Grader grader;
    private final Lab lab;
    private final long firstSeed;
    private final int seeds;

    RightSolutions(Subjects subjects, Grader grader, long firstSeed, int seeds) {
        this.subjects = subjects;
        this.grader = grader;
        this.lab = grader.lab();
        this.firstSeed = firstSeed;
        this.seeds = seeds;
    }

    Finding reference(Consumer<String> doing) {
        List<String> failures = failures(Optional.empty(), doing);
        String bonus = lab.bonus().isPresent() ? " and bonus 100.0" : "";
        return finding("the reference gets 100.0" + bonus, failures, "no failures")
                .blaming(
                        subjects.kit().solution(lab),
                        "it or a check is wrong; run "
                                + KitCommand.of("grade", subjects.reference(lab).argument(), "--seed", "N"));
    }

    Finding variants(Consumer<String> doing) {
        List<SubjectSources> variants = Samples.variants(lab, subjects.kit(), subjects);
        List<String> failures = new ArrayList<>();
        for (SubjectSources variant : variants) {
            String name = variant.name();
            failures(Optional.of(name), what -> doing.accept(name + ", " + what))
                    .forEach(failure -> failures.add(name + ", " + failure));
        }
        return finding("other correct implementations get 100.0", failures, variants.size() + " of them")
                .blaming(subjects.kit().variants(lab), "a variant is wrong, or a check demands more than the rules");
    }

    private List<String> failures(Optional<String> variant, Consumer<String> doing) {
        Soak soak = new Soak(lab, variant);
        Progress progress = (done, total) -> doing.accept("seed " + done + " of " + total);
        List<String> lines = new ArrayList<>();
        if (seeds > SEEDS_HERE_MAX) {
            lines.addAll(soak.inWorkers(firstSeed, seeds, progress));
        } else {
            soak.here(subjects, grader, firstSeed, seeds, line -> {
                lines.add(line);
                progress.ended(lines.size(), seeds);
            });
        }
        return lines.stream().filter(line -> !line.equals(Soak.PASSED)).toList();
    }

    private Finding finding(String promise, List<String> failures, String ifNone) {
        String some = failures.stream().limit(FAILURES_SHOWN_MAX).collect(Collectors.joining("; "));
        return new Finding(
                promise + " with " + seeds + (seeds == 1 ? " seed" : " seeds"),
                failures.isEmpty(),
                failures.isEmpty() ? ifNone : failures.size() + " failed, " + some);
    }
}
