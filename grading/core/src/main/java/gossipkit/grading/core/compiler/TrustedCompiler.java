package gossipkit.grading.core.compiler;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.ToolProvider;

/** Compiles many trusted implementations of a lab, such as its mutants, in one javac run. Each gets its own package. */
public final class TrustedCompiler {

    /** javac holds all trees in memory until it has finished. */
    private static final int CHARS_PER_RUN_MAX = 1_500_000;

    private final Javac javac;

    public TrustedCompiler() {
        this(new Javac(ToolProvider.getSystemJavaCompiler(), "-XDstringConcat=inline"));
    }

    TrustedCompiler(Javac javac) {
        this.javac = javac;
    }

    /**
     * Compiles the implementations without their bonus and without the gate, and keeps their order.
     *
     * @throws gossipkit.grading.core.base.GraderFault if one does not compile
     */
    public List<CompiledSubject> compile(List<SubjectSources> all) {
        return all.isEmpty() ? List.of() : LabKind.of(all.get(0).lab()).compileTrusted(javac, all);
    }

    List<CompiledSubject> compileInGroups(List<SubjectSources> all) {
        List<CompiledSubject> compiled = new ArrayList<>();
        List<SubjectSources> group = new ArrayList<>();
        int chars = 0;
        for (SubjectSources one : all) {
            SubjectSources base = one.base();
            group.add(base);
            chars += base.files().values().stream().mapToInt(String::length).sum();
            if (chars > CHARS_PER_RUN_MAX || compiled.size() + group.size() == all.size()) {
                compiled.addAll(compileAtOnce(group));
                group.clear();
                chars = 0;
            }
        }
        return compiled;
    }

    private List<CompiledSubject> compileAtOnce(List<SubjectSources> group) {
        Lab lab = group.get(0).lab();
        SortedMap<String, String> files = new TreeMap<>();
        for (int i = 0; i < group.size(); i++) {
            String folder = i + "/" + group.get(i).name() + "/";
            String ownPackage = packageOf(i);
            group.get(i)
                    .files()
                    .forEach((file, text) -> files.put(
                            folder + file,
                            text.replaceAll("gossipkit\\.(solution|exercise)\\." + lab + "\\b", ownPackage)));
        }
        SortedMap<String, byte[]> classes = compile(new SubjectSources("an implementation of the kit", lab, files));
        List<CompiledSubject> compiled = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            // '/' follows '.' in ASCII, so this range holds exactly the classes of the package.
            compiled.add(new CompiledSubject(
                    group.get(i).name(), lab, packageOf(i), classes.subMap(packageOf(i) + ".", packageOf(i) + "/")));
        }
        return compiled;
    }

    private SortedMap<String, byte[]> compile(SubjectSources all) {
        CompilerMessages messages = new CompilerMessages(SubjectCompiler.AVAILABLE, all.lab());
        return Ungradable.orFault(
                () -> javac.compile(all, files -> MemoryFiles.vocabularyOnly(files, all.lab()), units -> {}, messages));
    }

    private static String packageOf(int number) {
        return "gossipkit.exercise.implementation" + number;
    }
}
