package gossipkit.grading.instructor.clones;

import java.io.IOException;

/** Says what is wrong with a repository. Any other exception is a fault of the kit or the machine. */
class UnusableException extends IOException {

    private static final long serialVersionUID = 1L;

    UnusableException(String cause) {
        super("the repository " + cause);
    }

    /** Concerns only the files of one commit. */
    static final class TooLarge extends UnusableException {

        private static final long serialVersionUID = 1L;

        TooLarge(String cause) {
            super(cause);
        }
    }

    /** The clone was made without some of its objects. */
    static final class Incomplete extends UnusableException {

        private static final long serialVersionUID = 1L;

        Incomplete(String cause) {
            super(cause);
        }
    }

    /** What the instructor has named may be in another repository of the team. */
    static final class UnknownName extends UnusableException {
        private static final long serialVersionUID = 1L;

        UnknownName(String name) {
            super("has no commit, tag or branch \"" + name + "\": correct the column commit in --adjust");
        }
    }

    /** Nobody has committed anything. */
    static final class Empty extends UnusableException {

        private static final long serialVersionUID = 1L;

        Empty() {
            super("is empty: it has no commit");
        }
    }
}
