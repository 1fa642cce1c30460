package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LabCard;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.remote.testrunner.TestEngines;
import gossipkit.tests.Checks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Compiles an imported lab with its reference, and records what grading must know without the reference. */
public final class ProjectBuild {

    private static final String JUNIT_SETTINGS = "junit-platform.properties";

    private final ProjectSources sources;
    private final CardNode card;
    private final SortedMap<String, byte[]> entries; // the files of the built lab, by path; see Project
    private final Lab lab;

    private ProjectBuild(ProjectSources sources, JavaRelease release) {
        this.sources = sources;
        this.card = CardNode.read(sources.cardFile().toString(), sources.card());
        this.entries = new TreeMap<>(sources.entries());
        this.lab = LabCard.read(card, ProjectJar.of(entries)).with(release);
    }

    /** Builds a lab that needs no course on the class path. A {@link UsageError} locates the first mistake. */
    public static Lab lab(ProjectSources sources, JavaRelease release) {
        return new ProjectBuild(sources, release).build();
    }

    private Lab build() {
        addJunitSettings();
        ReferenceCompiler compiler = new ReferenceCompiler(lab, sources::origin);
        SortedMap<String, byte[]> reference = compiler.reference(sources.reference());
        // Compile all tests first. A later error in the visible tests then means that they need a private file.
        ReferenceCompiler.Tests all = compiler.tests(reference, true);
        if (lab.project().hasHiddenTests()) {
            addTests(all, true);
            addTests(compiler.tests(reference, false), false);
        } else {
            addTests(all, false);
        }
        card.get("exercise").get("items").entries().forEach(this::markClassesOf);
        Set<String> libraries = new LinkedHashSet<>(TestLibrary.usedBy(filesToScanForLibraries(all.classes())));
        SimulatedEffects effects = SimulatedEffects.find(lab, reference, all.classes());
        if (effects.ofTests() == JdkSimulation.FILES) {
            libraries.add(TestLibrary.JIMFS.name());
        }
        addIndex(SimulatedEffects.INDEX, false, effects.lines());
        addIndex(Project.TEST_LIBRARIES, false, libraries);
        entries.put("lab.yaml", sources.card().getBytes(StandardCharsets.UTF_8));
        if (isStrict()) {
            addIndex(CheckLimits.STRICT_INDEX, false, List.of(String.valueOf(lab.limitFactor())));
        }
        return lab;
    }

    private boolean isStrict() {
        return card.get("exercise")
                .get("imported")
                .find(CheckLimits.STRICT_KEY)
                .map(CardNode::yesOrNo)
                .orElse(false);
    }

    private void addTests(ReferenceCompiler.Tests tests, boolean hidden) {
        tests.classes().forEach((name, bytes) -> entries.put(Folder.CLASSES.path(hidden) + name, bytes));
        tests.declarations()
                .forEach((name, bytes) -> entries.put(
                        Folder.DECLARATIONS.path(hidden) + name,
                        ClassFiles.edited(
                                bytes,
                                type -> type.methods.removeIf(
                                        method -> sources.markedNames().contains(method.name)))));
        addIndex(ReservedNames.INDEX, hidden, tests.fixedNames());
    }

    /** JUnit's settings apply only if listed under {@code given}. Older labs list them as tests, to no effect. */
    private void addJunitSettings() {
        String resources = Folder.RESOURCES.path(false);
        boolean isGiven = card.get("exercise").get("imported").find("files").stream()
                .flatMap(files -> files.texts(FileRole.GIVEN.key()).stream())
                .anyMatch(path -> path.endsWith(JUNIT_SETTINGS));
        if (isGiven && entries.containsKey(resources + JUNIT_SETTINGS)) {
            entries.put(resources + TestEngines.LAB_SETTINGS, entries.get(resources + JUNIT_SETTINGS));
        }
    }

    private void addIndex(String name, boolean hidden, Collection<String> lines) {
        entries.put(Folder.INDEX.path(hidden) + name, String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    /** Adds {@link Checks} to a task's test classes, since the catalogue finds them by that annotation. */
    private void markClassesOf(String task, CardNode item) {
        for (String name : item.texts("class")) {
            List<String> paths = Stream.of(false, true)
                    .map(hidden -> Folder.CLASSES.path(hidden) + name)
                    .filter(entries::containsKey)
                    .toList();
            if (paths.isEmpty()) {
                throw item.get("class")
                        .wrong("names " + name + ", which no file under tests or private declares: give the full name");
            }
            paths.forEach(path -> entries.put(path, withChecksAnnotation(entries.get(path), task)));
        }
    }

    private static byte[] withChecksAnnotation(byte[] classFile, String task) {
        String checks = Type.getDescriptor(Checks.class);
        return ClassFiles.edited(classFile, type -> {
            if (type.visibleAnnotations != null) {
                type.visibleAnnotations.removeIf(annotation -> annotation.desc.equals(checks));
            }
            type.visitAnnotation(checks, true).visit("value", task);
        });
    }

    private List<byte[]> filesToScanForLibraries(Map<String, byte[]> tests) {
        List<byte[]> classes = new ArrayList<>(tests.values());
        // An unused import needs its library too.
        lab.project().tests(true).values().forEach(text -> classes.add(text.getBytes(StandardCharsets.UTF_8)));
        for (Path jar : lab.project().allLibraries()) {
            try {
                classes.addAll(CodeSources.contents(jar, path -> path.endsWith(".class"))
                        .values());
            } catch (IOException e) {
                throw new UsageError(
                        "the library " + jar.getFileName() + " of the lab " + lab + " is damaged: replace it", e);
            }
        }
        return classes;
    }
}
