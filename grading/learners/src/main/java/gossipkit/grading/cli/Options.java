package gossipkit.grading.cli;

import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that several commands have. */
public final class Options {

    private Options() {}

    /** {@code --hint}: how many hints a failing check shows. */
    public static final class Hint {

        private static final List<String> STEPS = List.of("1", "2", "3");

        @Option(
                names = "--hint",
                paramLabel = "N",
                description =
                        "Number of hints: 1 a question (the default), 2 also where to look, 3 also nearly the answer.")
        private String hint;

        @Spec(Spec.Target.MIXEE)
        private CommandSpec spec;

        /** A course may set the number, and then nobody gets more. */
        public int steps(Lab lab) {
            return steps(lab, given());
        }

        public Optional<String> given() {
            return Optional.ofNullable(hint);
        }

        /** The number of hints for that value of the option, within the course's limit. */
        public int steps(Lab lab, Optional<String> asked) {
            Optional<Integer> ofCourse = lab.terms().hints();
            if (asked.isEmpty()) {
                return ofCourse.orElse(1);
            }
            if (!STEPS.contains(asked.get())) {
                throw new UsageError("--hint is 1, 2 or 3");
            }
            int wanted = Integer.parseInt(asked.get());
            ofCourse.filter(most -> most < wanted)
                    .ifPresent(most -> ErrorLine.notice(
                            "in this course, the lab " + lab + " gives "
                                    + (most == 0 ? "no hints" : most == 1 ? "only one hint" : "only two hints"),
                            spec.commandLine().getErr()));
            return Math.min(wanted, ofCourse.orElse(wanted));
        }
    }

    /** {@code --show-hidden}: whether reports tell of hidden checks what they tell of others. */
    public static final class ShowHidden {

        @Option(
                names = "--show-hidden",
                description =
                        "For instructors: show hidden checks in full, in this run only. Without it, reports show only their results.")
        private boolean shown;

        public boolean shown() {
            return shown;
        }
    }

    /** {@code --lab}: which lab, where no subject tells it. */
    public static final class WhichLab {

        @Option(
                names = "--lab",
                paramLabel = "LAB",
                description =
                        "Name of the lab, as kit labs lists it (default: ${bundle:firstLab}, unless another argument selects one).")
        private String lab;

        public boolean isGiven() {
            return lab != null;
        }

        public Optional<String> name() {
            return Optional.ofNullable(lab);
        }

        /** The one that is named, or else the flagship. */
        public Lab one() {
            return lab == null ? Labs.flagship() : Labs.of(lab);
        }

        /** As {@link #one}, with all its tasks and its own points, whatever the course sets. */
        public Lab whole() {
            return Labs.whole(one().id());
        }

        /** The one that is named, or else all, as {@link #whole} gives them. */
        public List<Lab> allWhole() {
            return lab == null ? Labs.allWhole() : List.of(whole());
        }
    }

    /** {@code --seed}, which everybody may know. */
    public static final class OpenSeed {

        private static final long USUAL = 1;

        @Option(
                names = "--seed",
                paramLabel = "N",
                description = "Random seed (default 1). The same seed gives the same result.")
        private Long seed;

        public boolean isGiven() {
            return seed != null;
        }

        public long value() {
            return isGiven() ? seed : USUAL;
        }
    }

    /** {@code --seed} or {@code --hidden-seed}. */
    public static final class AnySeed {

        @Mixin
        private OpenSeed open;

        @Mixin
        private HiddenSeedOption hidden;

        public boolean isGiven() {
            return open.isGiven() || hidden.isGiven();
        }

        public Seed seed() {
            if (open.isGiven() && hidden.isGiven()) {
                throw new UsageError("choose either --seed or a hidden seed (--hidden-seed, or"
                        + " GOSSIPKIT_HIDDEN_SEED in the environment)");
            }
            return hidden.seed().orElseGet(() -> Seed.of(open.value()));
        }
    }
}
