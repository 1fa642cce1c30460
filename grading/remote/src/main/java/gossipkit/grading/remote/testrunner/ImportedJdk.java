package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.host.Replaces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.text.DateFormat;
import java.text.ParseException;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.Random;
import java.util.TimeZone;

/** Replaces JDK calls in imported labs, beyond {@link RepeatableJdk}: standard input, locale, calendars and seeds. */
public final class ImportedJdk {

    /** The JDK puts a two-digit year into the 100 years that began this many years ago. */
    private static final int TWO_DIGIT_YEAR_LOOKBACK = 80;

    /** The arguments of a {@code GregorianCalendar}. */
    public record Moment(int year, int month, int day, int hour, int minute, int second) {}

    private ImportedJdk() {}

    @Replaces("java/lang/System.in")
    public static InputStream in() {
        return System.in;
    }

    /** The JDK would keep reading the input of the first check. */
    @Replaces("java/lang/IO.readln")
    public static String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = System.in.read();
        while (next >= 0 && next != '\n') {
            line.write(next);
            next = System.in.read();
        }
        return next < 0 && line.size() == 0
                ? null
                : line.toString(StandardCharsets.UTF_8).replaceFirst("\r$", "");
    }

    @Replaces("java/lang/IO.readln")
    public static String readLine(String prompt) throws IOException {
        System.out.print(prompt);
        return readLine();
    }

    /** The JDK's formats read the real default, so it must change. Each run starts with the lab's locale again. */
    @Replaces("java/util/Locale.setDefault")
    public static void setLocale(Locale locale) {
        Locale.setDefault(locale);
    }

    @Replaces("java/util/Locale.setDefault")
    public static void setLocale(Locale.Category category, Locale locale) {
        Locale.setDefault(category, locale);
    }

    /** For {@code SecureRandom}, which is renamed to {@code Random} first. */
    @Replaces("java/util/Random.<init>")
    public static long seed(byte[] bytes) {
        return RepeatableJdk.seed();
    }

    @Replaces("java/util/Random.getInstance")
    public static Random generator(String algorithm) {
        return RepeatableJdk.current();
    }

    @Replaces({"java/util/Calendar.getInstance", "java/util/GregorianCalendar.getInstance"})
    public static Calendar calendar() {
        return calendar(TimeZone.getDefault());
    }

    @Replaces("java/util/Calendar.getInstance")
    public static Calendar calendar(TimeZone zone) {
        return calendar(zone, Locale.getDefault());
    }

    @Replaces("java/util/Calendar.getInstance")
    public static Calendar calendar(Locale locale) {
        return calendar(TimeZone.getDefault(), locale);
    }

    @Replaces("java/util/Calendar.getInstance")
    public static Calendar calendar(TimeZone zone, Locale locale) {
        Calendar calendar = Calendar.getInstance(zone, locale);
        calendar.setTimeInMillis(RepeatableJdk.millis());
        return calendar;
    }

    @Replaces("java/util/GregorianCalendar.<init>")
    public static Moment moment() {
        ZonedDateTime now = ZonedDateTime.now(RepeatableJdk.clock());
        int month = now.getMonth().ordinal();
        return new Moment(now.getYear(), month, now.getDayOfMonth(), now.getHour(), now.getMinute(), now.getSecond());
    }

    @Replaces({"java/text/DateFormat.parse", "java/text/SimpleDateFormat.parse"})
    public static Date parse(DateFormat format, String text) throws ParseException {
        if (format instanceof SimpleDateFormat simple && followsRealClock(simple)) {
            Calendar start = calendar();
            start.add(Calendar.YEAR, -TWO_DIGIT_YEAR_LOOKBACK);
            simple.set2DigitYearStart(start.getTime());
        }
        return format.parse(text);
    }

    private static boolean followsRealClock(SimpleDateFormat format) {
        long usual = new SimpleDateFormat().get2DigitYearStart().getTime();
        return Duration.ofMillis(usual - format.get2DigitYearStart().getTime()).toDays() == 0;
    }

    /** Corrects the value of a system property that names a folder or the separator, in a lab with files. */
    public static String property(String key, String value) {
        return switch (key) {
            case "user.dir", "user.home" -> "/" + CheckFiles.PROJECT;
            case "java.io.tmpdir" -> CheckFiles.TEMPORARY;
            case "file.separator" -> "/";
            default -> value;
        };
    }
}
