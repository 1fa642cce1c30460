package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.CompileErrorPruner;
import gossipkit.grading.core.compiler.CompilerMessages;
import gossipkit.grading.core.compiler.Javac;
import gossipkit.grading.core.compiler.MemoryFiles;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.compiler.UnusedImports;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.SubmissionLoader;
import gossipkit.grading.remote.testrunner.NotCompiled;
import gossipkit.net.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compiles a submission for an imported lab together with the given files. It sees no test and no test library. */
final class ProjectCompiler {

    /** The prefix of each given file's name. It cannot clash, since no package name has a space. */
    static final String GIVEN = "given files/";

    private final Javac javac;
    private final SubjectSources sources;
    private final Lab lab;
    private final GivenTypeCopies copies;
    private final UnusedImports imports = new UnusedImports();

    ProjectCompiler(Javac javac, SubjectSources sources) {
        this.javac = javac;
        this.sources = sources;
        this.lab = sources.lab();
        this.copies = new GivenTypeCopies(lab);
    }

    /**
     * Returns the class files of the submission and the given files. Given code that needs something that the
     * submission lacks is cut, so that the rest can be graded. Unused imports that do not compile are removed.
     *
     * @param messages gets the errors of the first attempt, before anything is cut
     */
    SortedMap<String, byte[]> compile(CompilerMessages messages) throws Ungradable {
        SortedMap<String, String> own = ownFiles();
        MissingCodeExplainer missing = new MissingCodeExplainer(lab, List.of());
        CompileErrorPruner pruner =
                CompileErrorPruner.ofChecks(givenFiles(), error -> missing.explain(error, "a given file"));
        CompilerMessages latest = messages;
        while (true) {
            try {
                return requireOwnPackages(compile(own, pruner.files(), latest));
            } catch (Ungradable why) {
                boolean isLearnersError = latest.located().stream()
                        .anyMatch(error -> own.containsKey(error.source().fileName()));
                boolean canRetry = isLearnersError ? imports.removeFrom(own, latest) : pruner.cut(latest.located());
                if (!canRetry) {
                    imports.correct(messages, latest);
                    sources.files().entrySet().stream()
                            .flatMap(file -> copies.changedIn(file.getKey(), file.getValue()).stream())
                            .forEach(
                                    type -> messages.addCause(
                                            "you have changed " + type
                                                    + ", but the grader uses the given one: undo your changes to it, and compile again"));
                    throw why;
                }
            }
            latest = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
        }
    }

    List<String> remarks() {
        return imports.remarks();
    }

    /** Refuses classes in the grader's packages. The source search misses a package written with Unicode escapes. */
    private SortedMap<String, byte[]> requireOwnPackages(SortedMap<String, byte[]> classes) throws Ungradable {
        for (String name : classes.keySet()) {
            if (SubjectPackage.isProvided(ClassFiles.packageName(name))
                    && !lab.project().outline().given().contains(ClassFiles.topLevel(name))) {
                throw new Ungradable(
                        Verdict.NOT_FOUND, sources.name(), name + " is in a package of the grader: move it");
            }
        }
        return classes;
    }

    /** Compiles the reference or one of its mutants, which must fit all given files. */
    SortedMap<String, byte[]> compileWhole(CompilerMessages messages) throws Ungradable {
        return compileWhole(ownFiles(), messages);
    }

    private SortedMap<String, byte[]> compileWhole(Map<String, String> own, CompilerMessages messages)
            throws Ungradable {
        try {
            return compile(own, givenFiles(), messages);
        } catch (Ungradable why) {
            if (!imports.removeFrom(own, messages)) {
                throw why;
            }
            return compileWhole(own, new CompilerMessages(SubjectCompiler.AVAILABLE, lab));
        }
    }

    private SortedMap<String, String> givenFiles() {
        SortedMap<String, String> files = new TreeMap<>();
        lab.project().given().forEach((name, text) -> files.put(GIVEN + name, text));
        return files;
    }

    private SortedMap<String, String> ownFiles() throws Ungradable {
        SortedMap<String, String> files = PackageRelocation.intoLab(lab, sources.files());
        files.replaceAll(copies::removeFrom);
        String file = lab.exercise().file();
        SourceOutline main = SourceOutline.of(files.getOrDefault(file, ""));
        String expected = lab.project().outline().mainPackage();
        if (main.isCompact() && !expected.isEmpty()) {
            throw new Ungradable(
                    Verdict.NOT_FOUND,
                    sources.name(),
                    file + " has its main method outside any class: declare the class "
                            + lab.exercise().className() + " in package " + expected);
        } else if (!main.types().isEmpty() && !main.packageName().equals(expected)) {
            String advice =
                    expected.isEmpty() ? "but the tests are in none: delete the package line" : "not " + expected;
            throw new Ungradable(
                    Verdict.NOT_FOUND, sources.name(), file + " is in package " + main.packageName() + ", " + advice);
        }
        // The main class need not be the public class of its file.
        if (main.types().contains(lab.exercise().className())) {
            files.put(main.fileName(file), files.remove(file));
        }
        return files;
    }

    private SortedMap<String, byte[]> compile(
            Map<String, String> own, Map<String, String> given, CompilerMessages messages) throws Ungradable {
        SortedMap<String, String> files = new TreeMap<>(own);
        files.putAll(given);
        List<Path> classPath = new ArrayList<>(lab.project().libraries());
        classPath.add(CodeSources.of(Bytes.class));
        return javac.compile(
                new SubjectSources(sources.name(), lab, files),
                standard -> new MemoryFiles(
                                standard,
                                classPath,
                                name -> !name.startsWith("gossipkit") || name.equals(SubmissionLoader.SHARED))
                        .providing(NotCompiled.class),
                units -> {},
                messages);
    }
}
