package gossipkit.grading.gradebook.table;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses numbers in table cells. A single point or comma begins the decimals, since no mark is in the thousands. */
public final class CellNumbers {

    private static final BigDecimal LIMIT = BigDecimal.valueOf(100_000);

    /** An apostrophe in front keeps a spreadsheet from reading "+5" as a formula. Decimals past 30 are dropped. */
    private static final Pattern NUMBER = Pattern.compile(
            "'?(?<sign>[-+]?)\\h?(?=[.,]?\\d)(?<whole>\\d{0,9})(?:[.,](?<decimals>\\d{0,30})\\d*)?(?<power>[eE][-+]?\\d\\d?)?");

    /** As in 1,000.00 and 1.000,00. */
    private static final Pattern THOUSANDS_SEPARATOR =
            Pattern.compile("(?<=\\d)(,(?=\\d{3}\\.)|\\.(?=\\d{3},)|\\h(?=\\d{3}[.,]))");

    /** Signs and digits as Chinese and Japanese keyboards type them. */
    private static final Pattern FULL_WIDTH = Pattern.compile("[\uff0b-\uff19]+");

    private CellNumbers() {}

    /** Empty unless the cell is a number between -100,000 and 100,000. */
    public static Optional<BigDecimal> parse(String cell) {
        String narrow =
                FULL_WIDTH.matcher(cell).replaceAll(wide -> Normalizer.normalize(wide.group(), Normalizer.Form.NFKC));
        String plain = THOUSANDS_SEPARATOR
                .matcher(narrow)
                .replaceFirst("")
                .replace('\u2212', '-')
                .replace('\u2013', '-');
        Matcher parts = NUMBER.matcher(plain);
        if (!parts.matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(parts.group("sign") + "0" + parts.group("whole") + "."
                + Objects.toString(parts.group("decimals"), "") + Objects.toString(parts.group("power"), ""));
        return Optional.of(number).filter(value -> value.abs().compareTo(LIMIT) < 0);
    }
}
