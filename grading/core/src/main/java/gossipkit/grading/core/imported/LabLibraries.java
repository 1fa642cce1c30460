package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.tests.purity.Gate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** The jars that code in an imported lab may call. On first use, a class is gated and made to count its steps. */
public final class LabLibraries {

    private static final Map<Project, LabLibraries> CACHE = new ConcurrentHashMap<>();
    private static final Map<Project, LabLibraries> CACHE_FOR_OWN_TESTS = new ConcurrentHashMap<>();
    private static final String CLASS = ".class";

    private static final int MAJOR_VERSION_OFFSET = 6;

    private final Lab lab;
    private final Map<String, byte[]> originals = new HashMap<>();
    private final Map<String, byte[]> gated = new HashMap<>();
    private final Map<String, byte[]> stepCounting = new HashMap<>();

    LabLibraries(Lab lab) {
        this(lab, lab.project().libraries());
    }

    private LabLibraries(Lab lab, List<Path> jars) {
        this.lab = lab;
        for (Path jar : jars) {
            try {
                CodeSources.contents(jar, path -> path.endsWith(CLASS)).forEach(this::add);
            } catch (IOException e) {
                throw new GraderFault("the library " + jar.getFileName() + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    private void add(String path, byte[] classFile) {
        if (ClassLoader.getPlatformClassLoader().getResource(path) == null) {
            originals.putIfAbsent(path.substring(0, path.lastIndexOf(CLASS)).replace('/', '.'), classFile);
        }
    }

    public static LabLibraries of(Lab lab) {
        return CACHE.computeIfAbsent(lab.project(), first -> new LabLibraries(lab));
    }

    /** The libraries that learners' own tests may call, except those for which the gate has a list of types. */
    static LabLibraries ofOwnTests(Lab lab) {
        return CACHE_FOR_OWN_TESTS.computeIfAbsent(lab.project(), project -> {
            LabLibraries all = new LabLibraries(lab, project.librariesOfOwnTests());
            // Truth must see the same Guava classes as the tests.
            boolean hasTruth = TestLibrary.offeredIn(lab).contains(TestLibrary.TRUTH);
            all.originals
                    .keySet()
                    .removeIf(name -> TestLibrary.owns(name)
                            || hasTruth && name.startsWith("com.google.common.") && !of(lab).has(name));
            return all;
        });
    }

    /** A new map of the classes and the gated library classes they use. The gate needs both to resolve inheritance. */
    public SortedMap<String, byte[]> addedTo(Map<String, byte[]> classes) {
        SortedMap<String, byte[]> all = gatedFor(classes);
        all.putAll(classes);
        return all;
    }

    public boolean has(String name) {
        return originals.containsKey(name);
    }

    /** The library classes that {@code users} need, gated and counting their steps. */
    synchronized SortedMap<String, byte[]> runnableFor(Map<String, byte[]> users) {
        SortedMap<String, byte[]> used = gatedFor(users);
        used.replaceAll((name, bytes) -> stepCounting.computeIfAbsent(name, first -> {
            // The kit's code loads class constants, which came with Java 5.
            int version = Math.max(
                    Opcodes.V1_5,
                    ByteBuffer.wrap(originals.getOrDefault(name, bytes)).getShort(MAJOR_VERSION_OFFSET));
            return Instrumentation.counted(ClassFiles.edited(bytes, type -> type.version = version));
        }));
        return used;
    }

    /** The library classes that {@code users} need, after the gate has rewritten them. */
    public synchronized SortedMap<String, byte[]> gatedFor(Map<String, byte[]> users) {
        SortedMap<String, byte[]> used = reachedFrom(users);
        if (!gated.keySet().containsAll(used.keySet())) {
            JdkSimulation simulated = SimulatedEffects.of(lab).ofSubmissions();
            used.replaceAll((name, bytes) -> simulated.in(ClassFiles.edited(bytes, LabLibraries::prepareForGate)));
            Gate gate = SimulatedEffects.gate(lab).inLibrary();
            SortedMap<String, byte[]> rewritten = gate.rewrite(used);
            gate.violations(rewritten).stream().findFirst().ifPresent(violation -> {
                throw new GraderFault("a library of the lab " + lab + " cannot pass the gate: " + violation.place());
            });
            gated.putAll(rewritten);
        }
        return reachedIn(users, gated);
    }

    /**
     * Removes line numbers, so that a report names the learner's line that called the library. Also raises the class
     * version: the gate refuses old ones only so that simulated servers cannot share a field; this lab has no servers.
     */
    private static void prepareForGate(ClassNode type) {
        type.version = Opcodes.V17;
        type.access &= ~Opcodes.ACC_SUPER;
        type.attrs = null;
        for (MethodNode method : type.methods) {
            Stream.of(method.instructions.toArray())
                    .filter(LineNumberNode.class::isInstance)
                    .forEach(method.instructions::remove);
        }
    }

    /** The unchanged library classes that {@code users} refer to, directly or indirectly. */
    SortedMap<String, byte[]> reachedFrom(Map<String, byte[]> users) {
        return reachedIn(users, originals);
    }

    private static SortedMap<String, byte[]> reachedIn(Map<String, byte[]> users, Map<String, byte[]> library) {
        SortedMap<String, byte[]> found = new TreeMap<>();
        Deque<byte[]> pending = new ArrayDeque<>(library.isEmpty() ? List.of() : users.values());
        Remapper names = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String internalName) {
                String name = internalName.replace('/', '.');
                if (library.containsKey(name) && found.put(name, library.get(name)) == null) {
                    pending.add(library.get(name));
                }
                return internalName;
            }
        };
        while (!pending.isEmpty()) {
            new ClassReader(pending.remove()).accept(new ClassRemapper(new ClassNode(), names), 0);
        }
        return found;
    }
}
