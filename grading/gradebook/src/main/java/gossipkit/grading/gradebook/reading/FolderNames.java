package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.Sha256;
import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Names of folders for submissions, whatever those are called: readable, in ASCII, never leading anywhere else, good on
 * every file system. A name that had to be changed ends in a short hash of the true one.
 */
public final class FolderNames {

    private static final int CHARS_MAX = 80;
    private static final int HASH_CHARS = 8;
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern UNSAFE = Pattern.compile("[^A-Za-z0-9 ._-]+|^[ .-]+|[ .]+$");
    /** What Windows takes for a device, with any ending. */
    private static final Pattern DEVICE =
            Pattern.compile("(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?", Pattern.CASE_INSENSITIVE);

    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /** @param taken the folders that exist already */
    public FolderNames(List<String> taken) {
        this.taken.addAll(taken);
    }

    /** A new folder for that name. It equals no other, also where upper and lower case are the same. */
    public String add(String name) {
        String folder = of(name);
        for (int again = 1; !taken.add(folder); again++) {
            folder = withHash(safe(name), name + "/" + again);
        }
        return folder;
    }

    private static String of(String name) {
        String safe = safe(name);
        return safe.equals(name) && !DEVICE.matcher(name).matches() ? name : withHash(safe, name);
    }

    private static String safe(String name) {
        String plain =
                ACCENTS.matcher(Normalizer.normalize(name, Normalizer.Form.NFD)).replaceAll("");
        String safe = UNSAFE.matcher(plain).replaceAll("_");
        return safe.isEmpty() ? "_" : safe.substring(0, Math.min(safe.length(), CHARS_MAX));
    }

    private static String withHash(String safe, String name) {
        return safe + "-" + new Sha256().addPart(name).hex().substring(0, HASH_CHARS);
    }
}
