package gossipkit.grading.core.search;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TypeIndex;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the class that the author of a submission wants graded, and the files that it needs. */
final class SourceSearch {

    private static final int FILES_LISTED = 10;

    private final String name;
    private final SubmissionInventory inventory;
    private final Map<String, String> passedOver = new LinkedHashMap<>();

    /** For one search. */
    SourceSearch(SubmissionInventory inventory) {
        this.name = inventory.name();
        this.inventory = inventory;
    }

    /**
     * The sources of the first of these classes that somebody has worked on, or else of the first that is there.
     *
     * @throws Ungradable if there is none, or it is not clear which file is meant, or its files are too large
     */
    SubjectSources find(List<WantedClass> classes) throws IOException, Ungradable {
        WantedClass wanted = handedIn(classes).stream().findFirst().orElse(classes.get(0));
        TypeIndex<SourceFile> helpers = helpersOf(wanted);
        Optional<String> substitute = substituteFor(wanted);
        CopyChooser copies =
                substitute.isPresent() ? rank(copiesOf(wanted.lab(), substitute.get()), wanted) : rank(wanted);
        SourceFile main = copies.choose(file -> used(wanted, file, helpers).codeHash());
        requireNoBetterOneUnread(wanted, main);
        passedOver.putAll(copies.passedOver());
        UsedFiles used = used(wanted, main, helpers);
        if (substitute.isEmpty() && used.texts().get(wanted.file()).isBlank()) {
            throw new Ungradable(Verdict.NOT_FOUND, name, main.name() + " is empty: hand in your class");
        }
        addOtherClasses(wanted.lab(), main, used);
        used = withBonus(wanted, main, helpers).orElse(used);
        passedOver.putAll(used.passedOver());
        SortedMap<String, String> files = new TreeMap<>(used.texts());
        List<String> remarks = new ArrayList<>();
        if (inventory.sources().stream()
                .anyMatch(file -> file.outline().packageName().isEmpty())) {
            remarks.addAll(LabKind.of(wanted.lab()).remarksOnMove(files));
        }
        remarks.addAll(addChangedCopies(wanted, used, files));
        FileSelection selection = new LeftOutFiles(inventory, wanted, main).selection(used, passedOver, remarks);
        return new SubjectSources(name, wanted.lab(), files, Optional.of(selection));
    }

    /** The paths of the other copies of the files that {@link #find} has chosen. */
    Set<String> copiesPassedOver() {
        return passedOver.keySet();
    }

    /** The labs whose class somebody has worked on, or else those whose class is there. */
    List<Lab> labs() throws IOException, Ungradable {
        List<WantedClass> classes = WantedClass.ofEach(Labs.all());
        return handedIn(classes).stream().map(WantedClass::lab).toList();
    }

    /**
     * The text of the file with that class, without what it refers to.
     *
     * @throws Ungradable as {@link #find}
     */
    String text(WantedClass wanted) throws IOException, Ungradable {
        inventory.openArchives(wanted::isWrittenIn);
        SourceFile file = rank(wanted).choose();
        requireNoBetterOneUnread(wanted, file);
        return new UsedFiles(inventory, new TypeIndex<>(wanted.lab()), file, "")
                .add(wanted.file(), file)
                .texts()
                .get(wanted.file());
    }

    /** A failure of the disk is nobody's grade. Exceptions name paths of this machine, which are nobody's business. */
    static Ungradable unreadable(String name, Exception failure) {
        String why = failure instanceof FileSystemException refusal
                ? FileErrors.reason(refusal).toLowerCase(Locale.ROOT)
                : failure.getClass().getSimpleName();
        return new Ungradable(Verdict.GRADER_ERROR, name, name + " cannot be read: " + why);
    }

    /** Those of the classes that somebody has worked on, or else those that are there, or else the best fits. */
    private List<WantedClass> handedIn(List<WantedClass> classes) throws IOException, Ungradable {
        inventory.openArchives(file -> classes.stream().anyMatch(one -> one.isWrittenIn(file)));
        List<WantedClass> written = present(classes, WantedClass::isWrittenIn);
        List<WantedClass> found = written.isEmpty() ? present(classes, WantedClass::mayBeIn) : written;
        if (!found.isEmpty()) {
            return found;
        }
        // Several labs may ask for a class such as Node.
        int most =
                classes.stream().mapToInt(one -> requiredHere(one.lab()).size()).reduce(1, Math::max);
        return classes.stream()
                .filter(one -> requiredHere(one.lab()).size() == most)
                .toList();
    }

    /** Another class that the lab asks for, if its first class is missing. The search then starts there. */
    private Optional<String> substituteFor(WantedClass wanted) {
        List<String> types = requiredHere(wanted.lab());
        return types.contains(wanted.lab().project().outline().mainClass())
                ? Optional.empty()
                : types.stream().findFirst();
    }

    private List<String> requiredHere(Lab lab) {
        return lab.project().outline().required().stream()
                .filter(type -> !declaring(lab, type).isEmpty())
                .toList();
    }

    private List<SourceFile> declaring(Lab lab, String type) {
        LabKind kind = LabKind.of(lab);
        return inventory.sources().stream()
                .filter(file -> kind.typesOf(file.outline()).contains(type))
                .toList();
    }

    private CopyChooser copiesOf(Lab lab, String type) throws Ungradable {
        return new CopyChooser(name, ClassFiles.simpleName(type), declaring(lab, type));
    }

    private List<WantedClass> present(List<WantedClass> classes, BiPredicate<WantedClass, SourceFile> isIn) {
        return classes.stream()
                .filter(wanted -> inventory.sources().stream().anyMatch(file -> isIn.test(wanted, file)))
                .toList();
    }

    private UsedFiles used(WantedClass wanted, SourceFile main, TypeIndex<SourceFile> helpers)
            throws IOException, Ungradable {
        SourceOutline outline = main.outline();
        if (substituteFor(wanted).isEmpty()) {
            return new UsedFiles(inventory, helpers, main, outline.packageName()).add(wanted.file(), main);
        }
        boolean stays = LabKind.of(wanted.lab()).typesOf(outline).equals(outline.qualifiedTypes());
        String top = stays ? wanted.lab().project().outline().mainPackage() : outline.packageName();
        UsedFiles used = new UsedFiles(inventory, helpers, main, top);
        return used.add(used.nameOf(main), main);
    }

    /** An imported lab may ask for classes that its first class does not use. A missing one fails only its tests. */
    private void addOtherClasses(Lab lab, SourceFile main, UsedFiles used) throws IOException, Ungradable {
        for (String type : requiredHere(lab)) {
            if (declaring(lab, type).stream().map(SourceFile::path).noneMatch(used.paths()::contains)) {
                CopyChooser copies =
                        rank(UsedFiles.preferNear(copiesOf(lab, type), main), WantedClass.of(lab, lab.exercise()));
                SourceFile chosen = copies.choose();
                passedOver.putAll(copies.passedOver());
                used.add(used.nameOf(chosen), chosen);
            }
        }
    }

    /** A changed copy of a given file is not compiled, but it may explain an error. Returns a remark for each. */
    private List<String> addChangedCopies(WantedClass wanted, UsedFiles used, SortedMap<String, String> files)
            throws IOException, Ungradable {
        LabKind kind = LabKind.of(wanted.lab());

        List<String> remarks = new ArrayList<>();
        for (SourceFile file : inventory.sources()) {
            if (kind.isGiven(file.outline()) && !files.containsKey(used.nameOf(file))) {
                String text = file.text();
                if (kind.changesGiven(file.name(), text)) {
                    files.put(used.nameOf(file), text);
                    remarks.add(Harmless.line(file.path(), Harmless.CHARS_MAX)
                            + " differs from the given file, which the grader used instead");
                }
            }
        }
        return remarks;
    }

    /** Copies of the kit's types are no helpers: the grader has its own. Neither are other copies of the class. */
    private TypeIndex<SourceFile> helpersOf(WantedClass wanted) {
        String below = SubjectPackage.ofLearners(wanted.lab()) + ".";
        LabKind kind = LabKind.of(wanted.lab());
        TypeIndex<SourceFile> helpers = new TypeIndex<>(wanted.lab());
        inventory.sources().stream()
                .filter(file -> !kind.isGiven(file.outline()))
                .filter(file -> !file.declares(wanted.name())
                        || file.outline().packageName().startsWith(below)
                        || kind.isNamesake(file.outline()))
                .filter(file -> !SubjectPackage.isProvided(file.outline().packageName()))
                .forEach(file -> helpers.add(file, file.outline()));
        return helpers;
    }

    private CopyChooser rank(WantedClass wanted) throws Ungradable {
        List<SourceFile> all = inventory.sources();
        List<SourceFile> files = all.stream().filter(wanted::mayBeIn).toList();
        // The only file, and so broken that it declares nothing: the compiler can say why.
        if (files.isEmpty() && all.size() == 1 && all.get(0).outline().types().isEmpty()) {
            files = all;
        }
        if (files.isEmpty() && wanted.lab().project().outline().hasCompactMain()) {
            files = compactFilesOfNoOtherClass(wanted.lab());
        }
        if (files.isEmpty()) {
            throw inventory.problems().values().stream().findFirst().orElseGet(() -> notFound(wanted));
        }
        return rank(written(wanted, files), wanted);
    }

    /** The code of a compact source file does not name its class, so it may have been saved under any name. */
    private List<SourceFile> compactFilesOfNoOtherClass(Lab lab) {
        List<String> known = lab.project().outline().types();
        return inventory.sources().stream()
                .filter(file -> file.outline().isCompact() && known.stream().noneMatch(file::declares))
                .toList();
    }

    private CopyChooser written(WantedClass wanted, List<SourceFile> files) throws Ungradable {
        return new CopyChooser(name, wanted.name(), files)
                .prefer(wanted.isStarter().negate(), "it is the starter, as it was handed out")
                .prefer(file -> file.declares(wanted.name()), "it does not declare the class " + wanted.name());
    }

    private CopyChooser rank(CopyChooser copies, WantedClass wanted) {
        Lab lab = wanted.lab();
        String expected = SubjectPackage.ofLearners(lab);
        return copies.preferNoBackup()
                .preferLatest(inventory.order())
                .prefer(
                        file -> LabKind.of(lab).accepts(file.outline().packageName()),
                        "it is not in the package " + expected)
                .prefer(file -> isIn(file, KitFolder.placeOf(lab)), "the copy in " + KitFolder.placeOf(lab) + " counts")
                .preferCompilable()
                .prefer(file -> isIn(file, expected.replace('.', '/')), "the copy in the folder of its package counts")
                .preferLeast(file -> file.outline().stubs(), "more of its methods are not written yet");
    }

    private static boolean isIn(SourceFile file, String folder) {
        return ("/" + file.folder()).endsWith("/" + folder + "/");
    }

    /** The answer is probably in what cannot be opened if all else is the starter, or an earlier upload of it. */
    private void requireNoBetterOneUnread(WantedClass wanted, SourceFile chosen) throws Ungradable {
        for (Map.Entry<String, Ungradable> problem : inventory.problems().entrySet()) {
            if (!wanted.isWrittenIn(chosen) || inventory.order().replaces(problem.getKey(), chosen.path())) {
                throw problem.getValue();
            }
        }
    }

    /** Whatever is wrong with the bonus costs only the bonus. */
    private Optional<UsedFiles> withBonus(WantedClass base, SourceFile main, TypeIndex<SourceFile> helpers)
            throws IOException {
        Optional<WantedClass> bonus = base.lab().bonus().map(part -> WantedClass.of(base.lab(), part));
        List<SourceFile> files = inventory.sources().stream()
                .filter(file -> !file.equals(main)
                        && bonus.filter(one -> one.mayBeIn(file)).isPresent())
                .toList();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        try {
            CopyChooser copies = rank(UsedFiles.preferNear(written(bonus.get(), files), main), bonus.get());
            SourceFile chosen = copies.choose();
            passedOver.putAll(copies.passedOver());
            return Optional.of(used(base, main, helpers).add(bonus.get().file(), chosen));
        } catch (Ungradable why) {
            files.forEach(file -> passedOver.put(file.path(), why.reason()));
            return Optional.empty();
        }
    }

    private Ungradable notFound(WantedClass wanted) {
        List<String> found = Stream.concat(
                        inventory.sources().stream().map(SourceFile::path), inventory.others().stream())
                .toList();
        String missing = "no " + wanted.file() + " in " + name;
        if (found.stream().anyMatch(path -> ("/" + path).endsWith("/" + wanted.name() + ".class"))) {
            return new Ungradable(
                    Verdict.NOT_FOUND, name, missing + ", only the compiled .class file: hand in the source");
        }
        String listed = found.stream().limit(FILES_LISTED).collect(Collectors.joining(", "))
                + (found.size() > FILES_LISTED ? " and " + (found.size() - FILES_LISTED) + " more" : "");
        return new Ungradable(
                Verdict.NOT_FOUND,
                name,
                missing + ": hand in the file of that name"
                        + (found.isEmpty() ? "" : ". No other file declares the class; found: " + listed));
    }
}
