package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells by upload ids or names which of two uploads came later. File times are useless: downloads change them. */
final class UploadOrder {

    /** What Moodle and browsers ({@code lab (1).zip}) or Canvas ({@code lab-1.zip}) add to a name that is taken. */
    private static final Pattern COPY_NUMBER = Pattern.compile("(?: ?\\((\\d{1,9})\\)|-(\\d{1,9}))$");

    private static final Pattern EXTENSIONS = Pattern.compile("(\\.(7z|[a-z][a-z0-9]{0,3})){1,3}$");

    private static final int NUMBERS_MAX = 4;

    private final SourceTree top;
    private final Map<String, Name> names = new HashMap<>();

    /** @param top the files of the submission */
    UploadOrder(SourceTree top) {
        this.top = top;
    }

    /** A lower-case file name without extensions, and the numbers that were appended to it. */
    private record Name(String stem, int[] numbers) {

        static Name of(String file) {
            String stem = EXTENSIONS.matcher(file.toLowerCase(Locale.ROOT)).replaceFirst("");
            Deque<Integer> numbers = new ArrayDeque<>();
            for (Matcher last = COPY_NUMBER.matcher(stem);
                    numbers.size() < NUMBERS_MAX && last.find();
                    last = COPY_NUMBER.matcher(stem)) {
                numbers.push(Integer.valueOf(last.group(last.group(1) == null ? 2 : 1)));
                stem = stem.substring(0, last.start());
            }
            return new Name(stem, numbers.stream().mapToInt(Integer::intValue).toArray());
        }
    }

    /** Whether a file is named after that class, in any case and with any number. */
    static boolean isNamedAfter(String file, String className) {
        return Name.of(file).stem().equalsIgnoreCase(className);
    }

    /** Whether the first path, or the archive or folder around it, was uploaded after the second. */
    boolean isLater(String path, String other) {
        OptionalLong id = top.uploadId(path.split("/")[0]);
        OptionalLong otherId = top.uploadId(other.split("/")[0]);
        return id.isPresent() && otherId.isPresent() && !id.equals(otherId)
                ? id.getAsLong() > otherId.getAsLong()
                : replaces(path, other);
    }

    /** Whether the first path is a later upload under the same name. */
    boolean replaces(String path, String other) {
        List<String> parts = List.of(path.split("/"));
        List<String> otherParts = List.of(other.split("/"));
        int index = Arrays.mismatch(parts.toArray(), otherParts.toArray());
        if (index < 0 || index >= Math.min(parts.size(), otherParts.size())) {
            return false;
        }
        Name name = names.computeIfAbsent(parts.get(index), Name::of);
        Name otherName = names.computeIfAbsent(otherParts.get(index), Name::of);
        // In a project, "Bank.java" is what its author compiles, and "Bank (1).java" is a stray download.
        boolean inProject = index > 0 || !top.holdsUploads();
        boolean isOriginal =
                index == otherParts.size() - 1 && FileKinds.isJava(other) && otherName.numbers().length == 0;
        return !(inProject && isOriginal)
                && name.stem().equals(otherName.stem())
                && Arrays.compare(name.numbers(), otherName.numbers()) > 0;
    }
}
