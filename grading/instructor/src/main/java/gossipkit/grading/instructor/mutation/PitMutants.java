package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.NoCoverage;
import org.pitest.mutationtest.EngineArguments;
import org.pitest.mutationtest.MutationConfig;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationSource;
import org.pitest.mutationtest.build.TestPrioritiser;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.config.GregorEngineFactory;
import org.pitest.mutationtest.incremental.NullHistory;
import org.pitest.util.Log;

/** The mutants that PIT makes of one compiled class, after its usual filters. They are numbered from 0. */
final class PitMutants {

    /** The profile {@code mutation} in {@code solution/pom.xml} has the same. */
    static final String MUTATORS = "STRONGER";

    /** PIT's own order changes with the line numbers. */
    private static final Comparator<MutationDetails> CODE_ORDER = Comparator.comparing(
                    (MutationDetails mutation) -> mutation.getId().getLocation())
            .thenComparingInt(MutationDetails::getFirstIndex)
            .thenComparing(MutationDetails::getMutator);

    private final CompiledSubject original;
    private final Mutater mutater;
    private final List<MutationDetails> details;

    /** @param original as javac has made it */
    PitMutants(CompiledSubject original) {
        Log.disable();
        this.original = original;
        ClassByteArraySource libraries = new ClassloaderByteArraySource(PitMutants.class.getClassLoader());
        Map<String, byte[]> own = original.classes();
        // The kit may contain a starter of the same name.
        ClassByteArraySource classes =
                name -> Optional.ofNullable(own.get(name.replace('/', '.'))).or(() -> libraries.getBytes(name));
        MutationConfig config = new MutationConfig(
                new GregorEngineFactory()
                        .createEngine(EngineArguments.arguments().withMutators(List.of(MUTATORS))),
                null);
        this.mutater = config.createMutator(classes);
        try (TemporaryFolder folder = TemporaryFolder.create("pit")) {
            TestPrioritiser noTests = mutation -> List.of();
            MutationSource source =
                    new MutationSource(config, noTests, classes, filters(folder.path(), classes, noTests));
            this.details = original.writtenClasses().stream()
                    .flatMap(name -> source.createMutations(ClassName.fromString(name)).stream())
                    .sorted(CODE_ORDER)
                    .toList();
        } catch (IOException e) {
            throw new GraderFault("PIT cannot read the classes: " + e.getMessage(), e);
        }
        if (details.size() > Coverage.PROBES_MAX) {
            throw new GraderFault("it has more than " + Coverage.PROBES_MAX + " mutations");
        }
    }

    /** Some filters read all classes, and want them as files. */
    private MutationInterceptor filters(Path folder, ClassByteArraySource classes, TestPrioritiser tests)
            throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        original.classes().forEach((name, bytes) -> files.put(name.replace('.', '/') + ".class", bytes));
        CodeSources.write(files, folder);
        ReportOptions options = new ReportOptions();
        options.setClassPathElements(List.of(folder.toString()));
        options.setCodePaths(List.of(folder.toString()));
        options.setTargetClasses(original.classes().keySet());
        options.setDetectInlinedCode(true);
        SettingsFactory settings =
                new SettingsFactory(options, PluginServices.makeForLoader(PitMutants.class.getClassLoader()));
        CodeSource code = settings.createCodeSource(options.getMutationClassPaths());
        MutationInterceptor filters = settings.getInterceptor()
                .createInterceptor(options, new NoCoverage(), classes, tests, code, new NullHistory());
        filters.initialise(code);
        return filters;
    }

    /** Method by method, in the order of their instructions. */
    List<MutationDetails> details() {
        return details;
    }

    String fileOf(MutationDetails mutation) {
        return original.fileOf(mutation.getClassName().asJavaName());
    }

    /** The classes with that one mutation. */
    CompiledSubject mutant(int number) {
        MutationDetails mutation = details.get(number);
        SortedMap<String, byte[]> classes = new TreeMap<>(original.classes());
        classes.put(
                mutation.getClassName().asJavaName(),
                mutater.getMutation(mutation.getId()).getBytes());
        return original.with(classes);
    }

    /** The unchanged classes, with a probe of {@link Coverage} for each mutation, under its number. */
    CompiledSubject probed() {
        return original.rewritten(type -> type.methods.forEach(method -> addProbes(type.name, method)));
    }

    private void addProbes(String className, MethodNode method) {
        Location here = Location.location(ClassName.fromString(className), method.name, method.desc);
        AbstractInsnNode[] code = method.instructions.toArray();
        for (int number = 0; number < details.size(); number++) {
            if (details.get(number).getId().getLocation().equals(here)) {
                // PIT counts from 1. A mutation in a finally block is in each copy of that block.
                for (int index : details.get(number).getId().getIndexes()) {
                    method.instructions.insertBefore(code[index - 1], new LdcInsnNode(number));
                    method.instructions.insertBefore(
                            code[index - 1],
                            new MethodInsnNode(
                                    Opcodes.INVOKESTATIC, Type.getInternalName(Coverage.class), "reach", "(I)V"));
                }
            }
        }
    }
}
