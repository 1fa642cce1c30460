package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.instructor.batch.QueueAddress;
import gossipkit.grading.mutation.MutantRun;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that several of the commands for instructors have. */
final class InstructorOptions {

    private InstructorOptions() {}

    /** {@code --seed} and {@code --seeds}: which seeds mutants are run with. */
    static final class Seeds {

        @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "First random seed (default 1).")
        private long seed = 1;

        @Option(
                names = "--seeds",
                paramLabel = "K",
                defaultValue = "1",
                description = "Number of seeds, counting up from the first (default 1).")
        private int seeds = 1;

        long first() {
            return seed;
        }

        void requireOne() {
            if (seeds < 1) {
                throw new UsageError("--seeds must be at least 1: " + seeds);
            }
        }

        /** Runs mutants with them. */
        MutantRun run(Equipment equipment, Lab lab) {
            return new MutantRun(equipment.subjects(), equipment.outcomes(lab), seed, seeds);
        }

        /** The same with whole reports, as a learner gets them. This takes longer. */
        MutantRun explainedRun(Equipment equipment, Lab lab) {
            return new MutantRun(equipment.subjects(), equipment.grader(lab), seed, seeds);
        }
    }

    /** {@code --jobs} and {@code --queue}: how many submissions are graded at the same time, and where. */
    static final class Workers {

        @Option(names = "--jobs", paramLabel = "N", description = "Number of parallel graders (default: one per core).")
        private Integer jobs;

        @Option(
                names = "--queue",
                paramLabel = "JDBC-URL",
                description = "The PostgreSQL database that kit batch and all kit workers share, such as"
                        + " jdbc:postgresql://host/database?user=name. The password comes from ~/.pgpass.")
        private String queue;

        boolean isCountGiven() {
            return jobs != null;
        }

        /** @throws UsageError if there would be none */
        int count() {
            if (isCountGiven() && jobs < 1) {
                throw new UsageError("--jobs must be at least 1: " + jobs);
            }
            return isCountGiven() ? jobs : Runtime.getRuntime().availableProcessors();
        }

        /** @throws UsageError if it is no such URL */
        Optional<QueueAddress> queue() {
            return Optional.ofNullable(queue).map(QueueAddress::new);
        }
    }

    /** {@code --hide-mutants}. */
    static final class HideMutants {

        static final String NAME = "--hide-mutants";

        @Option(
                names = NAME,
                description = "In learners' reports on their tests, name each mutant only by its rule and a number.")
        private boolean given;

        boolean isGiven() {
            return given;
        }
    }
}
