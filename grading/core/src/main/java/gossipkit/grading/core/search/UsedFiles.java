package gossipkit.grading.core.search;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.SourceScanCache;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.TypeIndex;
import gossipkit.grading.core.submission.TypeReferences;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects a submission's main file and all files that it refers to, under the names that javac expects. */
final class UsedFiles {

    /** Each imported package costs a search through all jars. */
    private static final int IMPORTS_MAX = 30;

    private final String subject;
    private final TypeIndex<SourceFile> helpers;
    private final UploadOrder order;
    private final SourceScanCache scans;
    private final SourceFile main;
    private final String topPackage;
    private final SourceReader reader;
    private final SortedMap<String, String> texts = new TreeMap<>();
    private final SortedMap<String, SourceFile> files = new TreeMap<>();
    private final Map<String, String> passedOver = new LinkedHashMap<>();
    private final List<String> notUtf8 = new ArrayList<>();
    private final Set<String> declared = new HashSet<>();

    /**
     * @param main the file of the lab's class; copies near it are preferred
     * @param topPackage the package that file names are relative to
     */
    UsedFiles(SubmissionInventory inventory, TypeIndex<SourceFile> helpers, SourceFile main, String topPackage) {
        this.subject = inventory.name();
        this.helpers = helpers;
        this.order = inventory.order();
        this.scans = inventory.scans();
        this.main = main;
        this.topPackage = topPackage;
        this.reader = new SourceReader(subject);
    }

    /**
     * Adds a file under the name that javac gets, and all files that it needs.
     *
     * @throws Ungradable if they are too many or too large, or it is not clear which copy of a helper is meant
     */
    UsedFiles add(String name, SourceFile file) throws IOException, Ungradable {
        Deque<String> needed = new ArrayDeque<>(read(name, file));
        while (!needed.isEmpty()) {
            String type = needed.remove();
            if (!declared.contains(type)) {
                SourceFile helper = choose(type);
                needed.addAll(read(nameOf(helper), helper));
            }
        }
        return this;
    }

    /** The text of each file, by the name that javac gets. */
    SortedMap<String, String> texts() {
        return texts;
    }

    List<String> paths() {
        return files.values().stream().map(SourceFile::path).toList();
    }

    /** Why other copies of these files are not used, by their paths. */
    Map<String, String> passedOver() {
        return passedOver;
    }

    List<String> notUtf8() {
        return notUtf8;
    }

    String codeHash() {
        Sha256 hash = new Sha256();
        files.forEach((name, file) -> hash.addPart(name).addPart(file.codeHash()));
        return hash.hex();
    }

    /** Adds one file, and returns the types that it needs. */
    private Set<String> read(String name, SourceFile file) throws IOException, Ungradable {
        declared.addAll(file.outline().qualifiedTypes());
        if (files.putIfAbsent(name, file) != null) {
            return Set.of();
        }
        if (files.size() > Limits.SOURCE_FILES) {
            throw new Ungradable(
                    Verdict.NOT_FOUND,
                    subject,
                    main.name() + " needs more than " + Limits.SOURCE_FILES + " Java files: use fewer");
        }
        byte[] bytes = reader.bytes(file.tree(), file.path());
        if (!TextFile.isUnicode(bytes)) {
            notUtf8.add(name);
        }
        texts.put(name, TextFile.decode(bytes));
        TypeReferences references = scans.references(texts.get(name));
        Set<String> needed = helpers.usedBy(file.outline().packageName(), references);
        needed.removeIf(type -> !declared.contains(type) && isNamesake(type, references));
        return needed;
    }

    /**
     * Whether a stray class only shares its name with an imported type. A {@code Clock} among the tests, or in an old
     * folder, was never compiled with a file that imports {@code java.time.*}, and must not hide the JDK's.
     */
    private boolean isNamesake(String type, TypeReferences references) {
        String file = "/" + ClassFiles.simpleName(type) + ".class";
        return !references.qualified().contains(type)
                && helpers.declaring(type).stream().noneMatch(helper -> isInPackageFolder(helper, main))
                && Stream.concat(
                                Stream.of("java.lang"),
                                references.importedPackages().stream().limit(IMPORTS_MAX))
                        .filter(SubjectPackage::isProvided)
                        .anyMatch(provided ->
                                UsedFiles.class.getClassLoader().getResource(provided.replace('.', '/') + file)
                                        != null);
    }

    private static boolean isInPackageFolder(SourceFile file, SourceFile main) {
        return file.folder().equals(main.folder() + subfolder(file, main));
    }

    private SourceFile choose(String type) throws IOException, Ungradable {
        CopyChooser copies = new CopyChooser(subject, ClassFiles.simpleName(type), helpers.declaring(type));
        SourceFile chosen = preferNear(copies, main)
                .preferNoBackup()
                .preferLatest(order)
                .preferCompilable()
                .choose();
        passedOver.putAll(copies.passedOver());
        return chosen;
    }

    /** Among several versions of a project, prefers the copy that lies closest to the graded main file. */
    static CopyChooser preferNear(CopyChooser copies, SourceFile main) {
        String reason = "the copy near " + main.path() + " counts";
        return copies.prefer(file -> isInPackageFolder(file, main), reason)
                .preferLeast(file -> -commonFolders(file, main), reason);
    }

    private static int commonFolders(SourceFile one, SourceFile other) {
        String[] folders = one.folder().split("/");
        int different = Arrays.mismatch(folders, other.folder().split("/"));
        return different < 0 ? folders.length : different;
    }

    /** The package of a file as a folder, relative to the package of the main file if it is below that. */
    private static String subfolder(SourceFile file, SourceFile main) {
        return file.outline().folderFrom(main.outline().packageName());
    }

    String nameOf(SourceFile helper) {
        if (helper.outline().isCompact()) {
            // The name of the file is that of its class, so it must be spelled as in the lab.
            return helpers.lab().project().outline().types().stream()
                    .filter(helper::declares)
                    .map(type -> type + ".java")
                    .findFirst()
                    .orElse(helper.outline().fileName(helper.name()));
        }
        return helper.outline().folderFrom(topPackage) + helper.outline().fileName(helper.name());
    }
}
