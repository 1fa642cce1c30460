package gossipkit.mutants;

import gossipkit.grading.core.base.UsageError;

/** A diff that is not what the catalogue asks of it: said in one line, without the diff's name. */
final class BrokenMutant extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param reason what is wrong with it */
    BrokenMutant(String reason) {
        super(reason);
    }

    /** The same for the user, who has to know which diff it is. */
    UsageError in(String id) {
        return new UsageError(id + MutantCatalogue.EXTENSION + ": " + getMessage());
    }
}
