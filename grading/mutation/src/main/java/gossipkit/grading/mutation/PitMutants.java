package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.importer.PitEngine;
import gossipkit.grading.importer.PitFilters;
import gossipkit.grading.remote.host.Coverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.bytecode.analysis.MethodTree;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;

/** Generates PIT's mutants of a compiled reference or variant, with PIT's usual filters, numbered from 0. */
final class PitMutants {

    /** The property {@code mutators} in {@code solution/pom.xml} must have the same value. */
    static final String MUTATORS = "STRONGER";

    /** PIT's own order changes with the line numbers. */
    private static final Comparator<MutationDetails> CODE_ORDER = Comparator.comparing(
                    (MutationDetails mutation) -> mutation.getId().getLocation())
            .thenComparingInt(MutationDetails::getFirstIndex)
            .thenComparing(MutationDetails::getMutator);

    private final CompiledSubject original;
    private final PitEngine engine;
    private final Mutater mutater;
    private final List<MutationDetails> details;
    private final Set<MutationDetails> unchanged;

    /** @param original the classes as javac wrote them, before the gate rewrites them */
    PitMutants(CompiledSubject original) {
        this.original = original;
        this.engine = new PitEngine(original, MUTATORS);
        this.mutater = engine.mutater();
        this.details = engine.mutations().stream().sorted(CODE_ORDER).toList();
        if (details.size() > Coverage.PROBES_MAX) {
            throw new GraderFault("it has more than " + Coverage.PROBES_MAX + " mutations");
        }
        this.unchanged = UnchangedMutants.among(details, original.classes());
    }

    /** The methods with logic that have no mutant, class by class. */
    List<UnmutatedMethod> unmutated() {
        Set<Location> mutated = details.stream()
                .filter(one -> !isUnchanged(one))
                .map(one -> one.getId().getLocation())
                .collect(Collectors.toSet());
        List<UnmutatedMethod> found = new ArrayList<>();
        try (TemporaryFolder folder = TemporaryFolder.create("pit")) {
            PitFilters filters = engine.filters(folder.path());
            for (String name : original.writtenClasses()) {
                ClassTree type = ClassTree.fromBytes(original.classes().get(name));
                type.methods().stream()
                        .filter(method ->
                                !mutated.contains(method.asLocation()) && UnmutatedMethod.hasLogic(type, method))
                        .map(method -> UnmutatedMethod.of(type, method, whyUnmutated(type, method, filters)))
                        .sorted(Comparator.comparingInt(UnmutatedMethod::line).thenComparing(UnmutatedMethod::method))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private String whyUnmutated(ClassTree type, MethodTree method, PitFilters filters) {
        if (unchanged.stream().anyMatch(one -> one.getId().getLocation().equals(method.asLocation()))) {
            return "PIT's mutants of it change nothing";
        }
        List<MutationDetails> dropped = mutater.findMutations(type.name()).stream()
                .filter(mutation -> mutation.getId().getLocation().equals(method.asLocation()))
                .toList();
        return dropped.isEmpty() ? "none of PIT's mutators applies" : filters.whyDropped(type, dropped, mutater);
    }

    /** The mutations, sorted by method and then by instruction. */
    List<MutationDetails> details() {
        return details;
    }

    boolean isUnchanged(MutationDetails mutation) {
        return unchanged.contains(mutation);
    }

    String fileOf(MutationDetails mutation) {
        return original.fileOf(mutation.getClassName().asJavaName());
    }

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
