package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.submission.CompiledSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.NoCoverage;
import org.pitest.mutationtest.build.CompoundInterceptorFactory;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.build.TestPrioritiser;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.incremental.NullHistory;
import org.pitest.plugin.Feature;

/** Applies PIT's default filters, which drop the mutations that PIT cannot run or considers useless. */
public final class PitFilters {

    static final TestPrioritiser NO_TESTS = mutation -> List.of();

    private final PluginServices plugins = PluginServices.makeForLoader(PitFilters.class.getClassLoader());
    private final ReportOptions options = new ReportOptions();
    private final ClassByteArraySource classes;
    private final CodeSource code;

    /** @param folder an empty folder for the class files, since some filters read all classes from disk */
    PitFilters(CompiledSubject original, ClassByteArraySource classes, Path folder) {
        Map<String, byte[]> files = new HashMap<>();
        original.classes().forEach((name, bytes) -> files.put(name.replace('.', '/') + ".class", bytes));
        try {
            CodeSources.write(files, folder);
        } catch (IOException e) {
            throw new GraderFault("PIT cannot read the classes: " + e.getMessage(), e);
        }
        options.setClassPathElements(List.of(folder.toString()));
        options.setCodePaths(List.of(folder.toString()));
        options.setTargetClasses(original.classes().keySet());
        options.setDetectInlinedCode(true);
        this.classes = classes;
        this.code = new SettingsFactory(options, plugins).createCodeSource(options.getMutationClassPaths());
    }

    MutationInterceptor all() {
        return create(plugins.findInterceptors());
    }

    /** Names the filter that drops the most of those mutations, with PIT's description of it. */
    public String whyDropped(ClassTree type, List<MutationDetails> mutations, Mutater mutater) {
        Map<Feature, Integer> mutationsKeptByFilter = new TreeMap<>(Comparator.comparing(Feature::name));
        for (MutationInterceptorFactory factory : plugins.findInterceptors()) {
            MutationInterceptor filter = create(List.of(factory));
            filter.begin(type);
            mutationsKeptByFilter.merge(
                    factory.provides(),
                    filter.intercept(new ArrayList<>(mutations), mutater).size(),
                    Math::min);
            filter.end();
        }
        Feature strictest = Collections.min(mutationsKeptByFilter.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        return "PIT's filter " + strictest.name().toUpperCase(Locale.ROOT) + " (\"" + strictest.description() + "\")";
    }

    private MutationInterceptor create(Collection<MutationInterceptorFactory> factories) {
        MutationInterceptor filters = new CompoundInterceptorFactory(List.of(), factories)
                .createInterceptor(options, new NoCoverage(), classes, NO_TESTS, code, new NullHistory());
        filters.initialise(code);
        return filters;
    }
}
