package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TypeIndex;
import gossipkit.grading.core.submission.TypeReferences;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a learner's own tests and their helpers in what was handed in. That may be a whole kit, with the learner's
 * class, other labs and old copies in it.
 */
final class TestSearch {

    private static final Pattern USES_TEST_LIBRARY =
            Pattern.compile("\\b(org\\.junit|junit\\.framework|net\\.jqwik)\\.");

    private static final Pattern INHERITS = Pattern.compile("\\b(extends|implements)\\b");

    /** A file that uses this package is a task's test that came with the kit, not the learner's own. */
    private static final String TASK_TEST_PACKAGE = "gossipkit.grading.junit.";

    private static final String CSV_SOURCE = "CsvFileSource";

    /** Stands for the lab's classes in the graph of uses, and prefixes its visible tests. No real path has "//". */
    private static final String LAB_PATH = "kit//";

    /** Matches a class name in a string, as in {@code @MethodSource("bank.Rows#fees")}. */
    private static final Pattern CLASS_IN_STRING = Pattern.compile("(?<!\")\"([\\w.]++)(?=[\\w$]*+#)");

    /** With more files than this, following their references would take too long. */
    private static final int FILES_MAX = 5 * Limits.SOURCE_FILES;

    /** Folders with a file that uses the lab's classes directly. {@link #usingLab} fills it, to choose among copies. */
    private final Set<String> foldersOfLab = new HashSet<>();

    private final String name;
    private final SubmissionInventory inventory;

    TestSearch(SubmissionInventory inventory) throws IOException, Ungradable {
        this.name = inventory.name();
        this.inventory = inventory;
        // Tests may be anywhere, so no file counts as found, and all archives are opened.
        inventory.openArchives(file -> false);
    }

    /** The labs in whose packages there could be tests, or else the labs whose class a file names. */
    List<Lab> labs() throws IOException, Ungradable {
        List<Lab> byPackage = new ArrayList<>();
        for (Lab lab : Labs.all()) {
            if (candidates(lab).stream().anyMatch(file -> isIn(file, lab))) {
                byPackage.add(lab);
            }
        }
        if (!byPackage.isEmpty()) {
            return byPackage;
        }
        Set<Lab> named = new HashSet<>();
        SourceReader reader = new SourceReader(name);
        for (SourceFile file : inventory.sources()) {
            String filePackage = file.outline().packageName();
            List<Lab> possible = Labs.all().stream()
                    .filter(lab -> filePackage.isEmpty() || SubjectPackage.isOfProject(lab, filePackage))
                    .toList();
            if (!SubjectPackage.isProvided(filePackage)) {
                List<String> words = JavaLexer.tokens(TextFile.decode(reader.bytes(file.tree(), file.path())));
                (possible.isEmpty() ? Labs.all() : possible)
                        .stream()
                                .filter(lab -> !Collections.disjoint(words, SubjectPackage.classesOf(lab)))
                                .forEach(named::add);
            }
        }
        return Labs.all().stream().filter(named::contains).toList();
    }

    /** @throws Ungradable if there are none or too many, or it is not clear which copy of a class is meant */
    SubjectSources find(Lab lab) throws IOException, Ungradable {
        LabFolders folders = new LabFolders(inventory, lab);
        List<SourceFile> candidates = usingLab(withoutJavaData(candidates(lab), lab), lab, folders);
        requireSome(candidates, lab, folders);
        SourceReader reader = new SourceReader(name);
        SortedMap<String, String> texts = new TreeMap<>();
        for (SourceFile file : withoutCopies(candidates, lab)) {
            texts.put(pathOf(file), TextFile.decode(reader.bytes(file.tree(), file.path())));
        }
        texts.values().removeIf(text -> text.contains(TASK_TEST_PACKAGE));
        SortedMap<String, String> tests = testsAndHelpers(texts, lab, hasOwnData(texts, lab));
        return new SubjectSources(name, lab, tests).withData(dataOf(tests));
    }

    /** The lab's data is no helper: a sample class called Test would hide JUnit's annotation. */
    private static List<SourceFile> withoutJavaData(List<SourceFile> files, Lab lab) throws IOException, Ungradable {
        Set<String> data = lab.project().checkFiles(false).entrySet().stream()
                .filter(file -> file.getKey().endsWith(".java"))
                .map(file -> SourceNormalizer.ofJava(TextFile.decode(file.getValue())))
                .collect(Collectors.toSet());
        List<SourceFile> code = new ArrayList<>();
        for (SourceFile file : files) {
            if (data.isEmpty() || !data.contains(SourceNormalizer.ofJava(file.text()))) {
                code.add(file);
            }
        }
        return code;
    }

    /** The files that use the lab's classes, directly or not, and what these use; or else those {@link #meantFor} it. */
    private List<SourceFile> usingLab(List<SourceFile> files, Lab lab, LabFolders folders)
            throws IOException, Ungradable {
        SortedMap<String, String> texts = new TreeMap<>();
        for (SourceFile file : files.size() > FILES_MAX ? List.<SourceFile>of() : files) {
            texts.put(file.path(), file.text());
        }
        texts.values().removeIf(text -> text.contains(TASK_TEST_PACKAGE));
        SortedMap<String, String> all = new TreeMap<>(LabKind.of(lab).moved(texts));
        lab.project().tests(false).forEach((path, text) -> all.put(LAB_PATH + path, text));
        Map<String, List<String>> declared = new TreeMap<>();
        all.forEach(
                (path, text) -> declared.put(path, SourceOutline.of(path, text).qualifiedTypes()));
        declared.put(
                LAB_PATH,
                Stream.concat(SubjectPackage.usableByTests(lab).stream(), additionsTo(lab, folders).stream())
                        .toList());
        TypeIndex<String> types = new TypeIndex<>(lab);
        declared.forEach((path, names) -> Set.copyOf(names).forEach(type -> types.add(path, type)));

        Map<String, List<String>> uses = new HashMap<>(Map.of(LAB_PATH, List.of()));
        for (String path : all.keySet()) {
            List<String> used =
                    types.filesUsedBy(CLASS_IN_STRING.matcher(all.get(path)).replaceAll("$1.class + \""));
            uses.put(path, withoutNamesakes(used, path, all.get(path), declared, folders));
        }
        Set<String> labUsers = GraphSearch.leadingTo(List.of(LAB_PATH), all.keySet(), uses::get);
        labUsers.retainAll(texts.keySet());
        if (labUsers.isEmpty()) {
            return meantFor(lab, files, texts, folders);
        }
        Set<String> needed = GraphSearch.from(labUsers, uses::get);
        files.stream()
                .filter(file -> uses.getOrDefault(file.path(), List.of()).contains(LAB_PATH))
                .forEach(file -> foldersOfLab.add(file.folder()));
        return files.stream().filter(file -> needed.contains(file.path())).toList();
    }

    /** Two labs may have a class of the same name. A file in the folder of the other lab then means that lab's. */
    private static List<String> withoutNamesakes(
            List<String> used, String path, String text, Map<String, List<String>> declared, LabFolders folders)
            throws IOException, Ungradable {
        Optional<String> other = folders.otherLabOf(path);
        if (other.isEmpty()) {
            return used;
        }
        Set<String> outside = JavaLexer.words(List.of(text));
        outside.removeAll(folders.namesIn(other.get()));
        return used.stream()
                .filter(file -> folders.otherLabOf(file).equals(other)
                        || declared.get(file).stream()
                                .map(ClassFiles::simpleName)
                                .anyMatch(outside::contains))
                .toList();
    }

    /** No file uses the lab's classes. Those that may be meant to stay, so that the report can say what is wrong. */
    private List<SourceFile> meantFor(Lab lab, List<SourceFile> files, Map<String, String> texts, LabFolders folders)
            throws IOException, Ungradable {
        Set<String> otherCode = new HashSet<>();
        Labs.all().forEach(any -> otherCode.addAll(SubjectPackage.classesOf(any)));
        inventory.sources().stream()
                .filter(file -> !typeOf(file).endsWith("Test"))
                .filter(file -> !USES_TEST_LIBRARY
                        .matcher(texts.getOrDefault(file.path(), ""))
                        .find())
                .forEach(file -> otherCode.addAll(file.outline().types()));
        List<SourceFile> meant = new ArrayList<>();
        for (SourceFile file : files) {
            Set<String> words = JavaLexer.words(List.of(texts.getOrDefault(file.path(), "")));
            Optional<String> other = folders.otherLabOf(file.path());
            words.removeAll(other.isPresent() ? folders.namesIn(other.get()) : Set.of());
            boolean isOwn = isIn(file, lab) || !Collections.disjoint(words, SubjectPackage.classesOf(lab));
            boolean isElsewhere = other.isPresent()
                    || SubjectPackage.isOfLearners(file.outline().packageName());
            if (isOwn || !isElsewhere && (folders.isOwn(file.path()) || Collections.disjoint(words, otherCode))) {
                meant.add(file);
            }
        }
        return meant;
    }

    /** The files whose names are in a string of the tests, in each project that uses {@code @CsvFileSource}. */
    private Map<String, byte[]> dataOf(SortedMap<String, String> tests) throws IOException {
        Map<String, byte[]> data = new TreeMap<>();
        List<String> projects = tests.keySet().stream()
                .filter(path -> tests.get(path).contains(CSV_SOURCE))
                .map(path -> tests.get(path).contains("\"../") ? "" : SubjectSources.projectOf(path))
                .toList();
        Set<String> named = tests.values().stream()
                .flatMap(text -> JavaLexer.tokens(text).stream())
                .filter(token -> token.startsWith("\""))
                .map(token -> token.replace("\"", "").replace('\\', '/'))
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
        int bytesLeft = Limits.DATA_BYTES;
        for (String path : inventory.dataPaths()) {
            String file = path.substring(path.lastIndexOf('/') + 1);
            boolean isNamed = named.contains(file) || named.contains(file.replaceFirst("\\.\\w+$", ""));
            if (isNamed && projects.stream().anyMatch(path::startsWith)) {
                Optional<byte[]> content = inventory.readData(path, Math.min(bytesLeft, Limits.SOURCE_FILE_BYTES));
                content.ifPresent(bytes -> data.put(path, bytes));
                bytesLeft -= content.map(bytes -> bytes.length).orElse(0);
            }
        }
        return data;
    }

    /** Whether a data file differs from the handout's, as it does if the learner has added rows for a given test. */
    private boolean hasOwnData(SortedMap<String, String> tests, Lab lab) throws IOException {
        Collection<byte[]> given = lab.project().checkFiles(false).values();
        return dataOf(tests).values().stream()
                .anyMatch(data -> given.stream().noneMatch(file -> Arrays.equals(file, data)));
    }

    /** Classes that the learner added to src/main and that use the lab. Their tests are kept, to say why they fail. */
    private List<String> additionsTo(Lab lab, LabFolders folders) throws IOException, Ungradable {
        List<String> ofLab = SubjectPackage.usableByTests(lab);
        Set<String> packages = ofLab.stream().map(ClassFiles::packageName).collect(Collectors.toSet());
        List<String> names = ofLab.stream().map(ClassFiles::simpleName).toList();
        List<String> additions = new ArrayList<>();
        for (SourceFile file : inventory.sources()) {
            if (isMain(file)
                    && packages.contains(file.outline().packageName())
                    && folders.otherLabOf(file.path()).isEmpty()
                    && !Collections.disjoint(JavaLexer.words(List.of(file.text())), names)) {
                additions.addAll(file.outline().qualifiedTypes());
            }
        }
        return additions;
    }

    private static boolean isMain(SourceFile file) {
        return ("/" + file.path()).contains("/src/main/");
    }

    private List<SourceFile> candidates(Lab lab) throws IOException, Ungradable {
        LabKind kind = LabKind.of(lab);
        boolean isWholeKit = inventory.sources().stream()
                .anyMatch(file -> file.outline().packageName().startsWith("gossipkit.grading"));
        // A test that cannot be graded stays, so that the report can say why.
        Predicate<SourceFile> isNamedAsTest = file -> !isWholeKit
                && typeOf(file).endsWith("Test")
                && !SubjectPackage.classesOf(lab).contains(typeOf(file));
        List<SourceFile> candidates = new ArrayList<>();
        for (SourceFile file : inventory.sources()) {
            if (!file.path().contains("module-info")
                    && !kind.isGiven(file.outline())
                    && (isNamedAsTest.test(file) || !isProvidedBy(lab, file))
                    && (!isMain(file) || isTestBesideGivenCode(file, lab))) {
                candidates.add(file);
            }
        }
        return candidates;
    }

    /** If learners write only tests, src/main has no code of theirs that could be mistaken for a test. */
    private static boolean isTestBesideGivenCode(SourceFile file, Lab lab) throws IOException, Ungradable {
        return lab.isTestsOnly() && new TypeReferences(file.text()).mayDeclareTests();
    }

    private static boolean isProvidedBy(Lab lab, SourceFile file) {
        return SubjectPackage.isProvided(file.outline().packageName())
                || lab.parts().stream().anyMatch(part -> file.declares(part.className()))
                || SubjectPackage.classesOf(lab).stream().anyMatch(file::declares);
    }

    private static boolean isIn(SourceFile file, Lab lab) {
        return (file.outline().packageName() + ".").startsWith(SubjectPackage.ofLearners(lab) + ".");
    }

    private void requireSome(List<SourceFile> files, Lab lab, LabFolders folders) throws Ungradable {
        // The tests may be in a file that cannot be opened.
        Optional<Ungradable> problem = inventory.problems().entrySet().stream()
                .filter(one -> files.isEmpty() || FileKinds.isJava(one.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
        if (problem.isPresent()) {
            throw problem.get();
        }
        if (files.isEmpty()) {
            String place = folders.folderOfTests()
                    .map(folder -> "folder " + Harmless.line(folder.isEmpty() ? "./" : folder, Harmless.CHARS_MAX))
                    .orElse("package " + SubjectPackage.ofTests(lab));
            throw notFound(
                    inventory.sources().isEmpty()
                            ? "no Java file in " + name
                            : "no tests of the lab " + lab + " in " + name + ": they belong in the " + place);
        }
        if (files.size() > Limits.SOURCE_FILES) {
            throw notFound(files.size() + " Java files in " + name + ": at most " + Limits.SOURCE_FILES + " are read");
        }
    }

    private Ungradable notFound(String reason) {
        return new Ungradable(Verdict.NOT_FOUND, name, reason);
    }

    private List<SourceFile> withoutCopies(List<SourceFile> files, Lab lab) throws IOException, Ungradable {
        SortedMap<String, List<SourceFile>> byClass = new TreeMap<>();
        files.forEach(file -> byClass.computeIfAbsent(file.outline().qualified(typeOf(file)), key -> new ArrayList<>())
                .add(file));
        List<SourceFile> chosen = new ArrayList<>();
        for (List<SourceFile> copies : byClass.values()) {
            Set<SourceFile> untouched = untouched(copies, lab);
            chosen.add(new CopyChooser(name, typeOf(copies.get(0)), copies)
                    .prefer(file -> !untouched.contains(file), "it is the starter, as it was handed out")
                    .prefer(file -> !isMain(file), "it is in src/main")
                    .preferNoBackup()
                    .preferLatest(inventory.order())
                    .preferCompilable()
                    .prefer(file -> foldersOfLab.contains(file.folder()), "it is beside the tests of another lab")
                    .prefer(file -> ("/" + file.path()).contains("/" + lab + "/"), "it is outside the lab's folder")
                    .choose());
        }
        return chosen;
    }

    /** A learner may have completed the starter's test class, and saved it in another folder. */
    private static Set<SourceFile> untouched(List<SourceFile> copies, Lab lab) throws IOException, Ungradable {
        Set<SourceFile> untouched = new HashSet<>();
        if (lab.isTestsOnly() && copies.size() > 1) {
            StarterCode starter = StarterCode.of(KitFolder.find(), lab);
            for (SourceFile file : copies) {
                if (starter.has(file.text())) {
                    untouched.add(file);
                }
            }
        }
        return untouched;
    }

    private static String typeOf(SourceFile file) {
        return file.outline()
                .publicType()
                .or(() -> file.outline().types().stream().findFirst())
                .orElse(file.path());
    }

    /** Platforms rename uploads, and javac wants a public class in a file of its name. */
    private static String pathOf(SourceFile file) {
        return file.outline()
                .publicType()
                .map(type -> file.folder() + type + ".java")
                .orElse(FileKinds.isJava(file.path()) ? file.path() : file.path() + ".java");
    }

    /** The files that use a test library, and the files that may inherit tests from them. */
    private static Set<String> testFiles(SortedMap<String, String> texts, TypeIndex<String> types) {
        List<String> tests = texts.keySet().stream()
                .filter(path -> USES_TEST_LIBRARY.matcher(texts.get(path)).find())
                .toList();
        List<String> heirs = texts.keySet().stream()
                .filter(path -> !tests.contains(path)
                        && INHERITS.matcher(texts.get(path)).find())
                .toList();
        return GraphSearch.leadingTo(tests, heirs, path -> types.filesUsedBy(texts.get(path)));
    }

    /** If no file uses a test library, all are kept, so that the compiler or test discovery can report the problem. */
    private static SortedMap<String, String> testsAndHelpers(
            SortedMap<String, String> texts, Lab lab, boolean hasOwnData) {
        TypeIndex<String> types = new TypeIndex<>(lab);
        SortedMap<String, String> given = lab.project().tests(false);
        SortedMap<String, String> all =
                new TreeMap<>(given.isEmpty() ? texts : LabKind.of(lab).moved(texts));
        all.forEach((path, text) -> types.add(path, SourceOutline.of(path, text)));
        // The teacher's tests may have helpers and base classes that the learner has not handed in.
        given.forEach((path, text) -> {
            SourceOutline outline = SourceOutline.of(path, text);
            if (outline.qualifiedTypes().stream()
                            .allMatch(type -> types.declaring(type).isEmpty())
                    && all.putIfAbsent(path, text) == null) {
                types.add(path, outline);
            }
        });
        Set<String> tests = testFiles(all, types);
        tests.retainAll(texts.keySet());
        // Copies of the given tests earn nothing, and would use up the limit on the number of tests.
        Set<String> copies =
                given.values().stream().map(SourceNormalizer::ofJava).collect(Collectors.toSet());
        List<String> ownTests = tests.stream()
                .filter(path -> !copies.contains(SourceNormalizer.ofJava(texts.get(path)))
                        || hasOwnData && texts.get(path).contains(CSV_SOURCE))
                .toList();
        all.keySet().retainAll(types.reachedFrom(ownTests.isEmpty() ? tests : ownTests, all));
        return all.isEmpty() ? texts : all;
    }
}
