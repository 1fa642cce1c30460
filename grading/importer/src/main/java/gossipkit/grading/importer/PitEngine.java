package gossipkit.grading.importer;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.submission.CompiledSubject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.EngineArguments;
import org.pitest.mutationtest.MutationConfig;
import org.pitest.mutationtest.build.MutationSource;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.config.GregorEngineFactory;
import org.pitest.util.Log;

/** Finds the mutations that a run of PIT would try on compiled code, for the import and for the mutation report. */
public final class PitEngine {

    private final CompiledSubject original;
    private final ClassByteArraySource bytecode;
    private final MutationConfig config;

    /**
     * @param original the classes as javac wrote them, before the gate rewrites them
     * @param group PIT's name for a group of mutators, such as {@code DEFAULTS}
     */
    public PitEngine(CompiledSubject original, String group) {
        Log.disable();
        this.original = original;
        ClassByteArraySource libraries = new ClassloaderByteArraySource(PitEngine.class.getClassLoader());
        Map<String, byte[]> compiled = original.classes();
        // The kit may contain a starter of the same name.
        this.bytecode = name ->
                Optional.ofNullable(compiled.get(name.replace('/', '.'))).or(() -> libraries.getBytes(name));
        this.config = new MutationConfig(
                new GregorEngineFactory()
                        .createEngine(EngineArguments.arguments().withMutators(List.of(group))),
                null);
    }

    /** The mutations that pass PIT's default filters. */
    public List<MutationDetails> mutations() {
        try (TemporaryFolder folder = TemporaryFolder.create("pit")) {
            MutationSource source = new MutationSource(
                    config,
                    PitFilters.NO_TESTS,
                    bytecode,
                    filters(folder.path()).all());
            return original.writtenClasses().stream()
                    .flatMap(name -> source.createMutations(ClassName.fromString(name)).stream())
                    .toList();
        }
    }

    public Mutater mutater() {
        return config.createMutator(bytecode);
    }

    /** @param folder an empty folder, which must exist while the filters are used */
    public PitFilters filters(Path folder) {
        return new PitFilters(original, bytecode, folder);
    }
}
