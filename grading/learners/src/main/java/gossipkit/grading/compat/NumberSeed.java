package gossipkit.grading.compat;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import java.math.BigInteger;
import java.util.Optional;

/** Supports the first release's {@code --hidden-seed NUMBER}, where the number itself is the seed. */
public final class NumberSeed {

    /** The warning does not repeat the number, since logs are often public. */
    public static final String WARNING = "--hidden-seed NUMBER is weak: a number can be guessed, and other users of"
            + " this machine can read the command line. Use --hidden-seed FILE; " + KitCommand.of("hidden-seed")
            + " makes a secret";

    private static final String PREFIX = "the seed is the number ";

    private NumberSeed() {}

    /** Encodes a numeric argument as a secret text, which packages store like any other. Empty if it is no number. */
    public static Optional<String> secretOf(String argument) {
        return number(argument).map(number -> PREFIX + number);
    }

    /** The seed of any secret, whether it stands for a number or not. */
    public static Seed seedOf(String secret) {
        Seed derived = Seed.hidden(secret);
        return Optional.of(secret)
                .filter(text -> text.startsWith(PREFIX))
                .flatMap(text -> number(text.substring(PREFIX.length())))
                .map(number -> new Seed(number, derived.fingerprint()))
                .orElse(derived);
    }

    public static Seed of(long number) {
        return seedOf(PREFIX + number);
    }

    private static Optional<Long> number(String text) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[-+]?[0-9]+"))
                .map(BigInteger::new)
                .filter(number -> number.bitLength() < Long.SIZE)
                .map(BigInteger::longValue);
    }
}
