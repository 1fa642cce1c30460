package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.instructor.batch.OptionsFolder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Releases up to 1.9.0 had their own way to tell the encoding of a kept table. Where this kit would read other letters
 * than the last run did, the table is written in UTF-8.
 */
final class KeptTables {

    private static final int BYTES_MAX = 20_000_000;
    private static final String WORKBOOK = "PK\3\4";

    /** The code pages that those releases chose from. */
    private static final List<String> CODE_PAGES = List.of("windows-1252", "windows-1250", "windows-1251");

    private KeptTables() {}

    static void convert(Path out) {
        for (Path table : CourseFolder.files(out.resolve(OptionsFolder.NAME))) {
            asLastRead(bytesOf(table), out.resolve(MarkExport.MARKS))
                    .ifPresent(text -> OutputFolder.writeFile(table, text));
        }
    }

    /** Empty if this kit reads the same, as far as the names and remarks in the last run's marks show. */
    private static Optional<String> asLastRead(byte[] table, Path marks) {
        String text = TextFile.decode(table);
        if (TextFile.isUnmarkedUtf16(text)) {
            return Optional.of(
                    new String(table, table[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE));
        } else if (TextFile.isUnicode(table) || text.startsWith(WORKBOOK) || Files.notExists(marks)) {
            return Optional.empty();
        }
        Set<String> known = Set.copyOf(NormalizedWords.of(TextFile.decode(bytesOf(marks))));
        String today = TextFile.decode(table, TextFile.guessCodePage(table));
        // Of equally good readings, the first wins.
        return Stream.concat(
                        Stream.of(today), CODE_PAGES.stream().map(name -> new String(table, Charset.forName(name))))
                .max(Comparator.comparingLong(reading -> knownLetters(reading, known)))
                .filter(best -> !best.equals(today));
    }

    /** Counts letters, because a wrong letter may split a name into several known words. */
    private static long knownLetters(String text, Set<String> known) {
        return NormalizedWords.of(text).stream()
                .filter(known::contains)
                .flatMapToInt(String::chars)
                .filter(Character::isLetter)
                .count();
    }

    private static byte[] bytesOf(Path table) {
        return TextFile.bytes(table, BYTES_MAX, "is larger than any table that the kit writes: restore it");
    }
}
