package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses which file to grade if several declare the same class. Each preference drops some files, but never all. */
final class CopyChooser {

    private static final int FILES_LISTED = 10;

    /** What people, editors and file managers in some languages call a copy. */
    private static final Pattern BACKUP =
            Pattern.compile("(?iu)(?<![a-z])(copy|kopie|copie|c[oó]pia|копия|副本|コピー|old|backup|bak|orig)(?![a-z])|~$");

    private final String subject;
    private final String type;
    private final List<SourceFile> all;
    private final Map<SourceFile, String> reasons = new LinkedHashMap<>();
    private List<SourceFile> left;

    /** Tells files with the same code apart, such as by a hash of their helpers. Not the kit's fingerprint. */
    @FunctionalInterface
    interface Fingerprint {
        String of(SourceFile file) throws IOException, Ungradable;
    }

    /**
     * @param type the simple name of the class
     * @param files at least one
     * @throws Ungradable if there are too many to compare
     */
    CopyChooser(String subject, String type, List<SourceFile> files) throws Ungradable {
        if (files.size() > Limits.SOURCE_FILES) {
            throw new Ungradable(subject, new UnpackLimit(subject).tooMuch(files.size() + " copies of " + type));
        }
        this.subject = subject;
        this.type = type;
        this.all = files;
        this.left = files;
    }

    /** Prefers the files that match. Here and below, the report gives {@code reason} for the others. */
    CopyChooser prefer(Predicate<SourceFile> good, String reason) {
        return preferLeast(file -> good.test(file) ? 0 : 1, reason);
    }

    CopyChooser preferLeast(ToLongFunction<SourceFile> value, String reason) {
        long least = left.stream().mapToLong(value).min().orElseThrow();
        Map<Boolean, List<SourceFile>> kept =
                left.stream().collect(Collectors.partitioningBy(file -> value.applyAsLong(file) == least));
        kept.get(false).forEach(file -> reasons.put(file, reason));
        left = kept.get(true);
        return this;
    }

    CopyChooser preferNoBackup() {
        return preferLeast(
                file -> BACKUP.matcher(file.path().replace(type, " ")).results().count(),
                "its name says that it is a backup or a copy");
    }

    CopyChooser preferLatest(UploadOrder order) {
        List<SourceFile> rivals = left;
        return prefer(
                file -> rivals.stream().noneMatch(rival -> order.isLater(rival.path(), file.path())),
                "a later upload counts");
    }

    /** Prefers what a compiler would take: a file outside of archives that has the name of the class. */
    CopyChooser preferCompilable() {
        return preferLeast(SourceFile::depth, "the copy outside of this archive counts")
                .prefer(file -> file.name().equals(type + ".java"), "the file named " + type + ".java counts");
    }

    /** As {@link #choose(Fingerprint)}, but compares only the code of the files themselves. */
    SourceFile choose() throws IOException, Ungradable {
        return choose(SourceFile::codeHash);
    }

    /** The remaining file, or the first of several equal ones. Throws {@link Ungradable} if they differ. */
    SourceFile choose(Fingerprint fingerprint) throws IOException, Ungradable {
        SourceFile first = left.get(0);
        if (left.stream().anyMatch(other -> !other.codeHash().equals(first.codeHash()))) {
            throw ambiguous();
        }
        // A fingerprint reads all helper files, so only the first few copies are compared.
        for (SourceFile other : left.subList(1, Math.min(left.size(), FILES_LISTED))) {
            if (!fingerprint.of(other).equals(fingerprint.of(first))) {
                throw ambiguous();
            }
        }
        return first;
    }

    /** Why each other file was not chosen, by its path. */
    Map<String, String> passedOver() {
        Map<String, String> passedOver = new LinkedHashMap<>();
        SourceFile chosen = left.get(0);
        for (SourceFile file : all) {
            if (!file.equals(chosen)) {
                boolean isSame = file.codeHash().equals(chosen.codeHash());
                passedOver.put(file.path(), isSame ? "it has the same code as " + chosen.path() : reasons.get(file));
            }
        }
        return passedOver;
    }

    private Ungradable ambiguous() {
        String paths = left.stream().limit(FILES_LISTED).map(SourceFile::path).collect(Collectors.joining(", "));
        // A compact source file does not say which class it is meant to be.
        boolean areCopies = left.stream().noneMatch(file -> file.outline().isCompact());
        return new Ungradable(
                Verdict.AMBIGUOUS,
                subject,
                subject + " has different " + (areCopies ? "versions of" : "files that could be") + " the class " + type
                        + ": " + paths + (left.size() > FILES_LISTED ? ", ..." : "")
                        + "; keep only the one that is to be graded");
    }
}
