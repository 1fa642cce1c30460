package gossipkit.grading.cli;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.sandbox.DockerContainer;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --isolation}: where the subject runs. */
public final class IsolationOption {

    private enum Mode {
        NONE,
        PROCESS
    }

    @Option(
            names = "--isolation",
            paramLabel = "MODE",
            description = {
                "Where the code runs. process: in a separate process, which cannot see the checks (the"
                        + " default for a path).",
                "none: inside the grader, only for your own code (the default for everything else)."
            })
    private Mode mode;

    @Mixin
    private Unsafe unsafe;

    /** What is done with a subject where it is to run. */
    @FunctionalInterface
    public interface Use<T> {
        T use(SubjectLoader subjects, Isolation isolation) throws Ungradable;
    }

    /** Whether submissions are to run inside the grader: only if that was asked for. */
    public boolean insideGrader() {
        return mode == Mode.NONE;
    }

    boolean runsInsideGrader(Subject subject) {
        return mode == null ? subject.isOfKit() : mode == Mode.NONE;
    }

    /** Prepares the place, uses it, and clears it away. */
    public <T> T with(Equipment equipment, Subject subject, Use<T> use) throws Ungradable {
        if (runsInsideGrader(subject)) {
            return use.use(equipment.loader(), Isolation.NONE);
        }
        try (IsolatedSubjects isolated = unsafe.start(equipment.isolated(), !subject.isOfKit())) {
            return use.use(isolated, isolated.isolation());
        }
    }

    /** What goes with it. */
    public Unsafe unsafe() {
        return unsafe;
    }

    /** {@code --unsafe}: whether submissions may run where nothing hides the kit from them. */
    public static final class Unsafe {

        public static final String NAME = "--unsafe";

        @Spec(Spec.Target.MIXEE)
        private CommandSpec spec;

        @Option(
                names = NAME,
                description =
                        "Run submissions even if no sandbox works here: they can read all files that you can read.")
        private boolean given;

        public boolean isGiven() {
            return given;
        }

        /**
         * Prepares the place where submissions run; to be closed.
         *
         * @throws UsageError as {@link #check}
         */
        public IsolatedSubjects start(Supplier<IsolatedSubjects> place, boolean foreign) {
            IsolatedSubjects started = place.get();
            try {
                check(started.box(), foreign);
                return started;
            } catch (UsageError refused) {
                started.close();
                throw refused;
            }
        }

        /**
         * Says so if foreign code could have a stronger box than that one. The user's own code needs none.
         *
         * @param foreign whether somebody else wrote what is to run in it
         * @throws UsageError if the box hides nothing from foreign code, and that was not asked for
         */
        public void check(Box box, boolean foreign) {
            if (!foreign) {
                return;
            }
            require(box);
            if (box.stronger().isPresent()) {
                String notice = "submissions run in a separate process " + box.text();
                ErrorLine.notice(notice, spec.commandLine().getErr());
            }
        }

        /** @throws UsageError if the box hides nothing, and that was not asked for */
        public void require(Box box) {
            if (!box.hidesFiles() && !given) {
                String refusal = "no sandbox works here, so a submission could read the kit and other submissions: "
                        + box.stronger().orElseThrow() + ", or add " + NAME + " to run it anyway";
                throw new UsageError(
                        refusal + "\n" + String.join("\n", DockerContainer.instructions(KitFolder.find())));
            }
        }
    }
}
