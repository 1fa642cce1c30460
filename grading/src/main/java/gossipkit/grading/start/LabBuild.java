package gossipkit.grading.start;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.SourceHashes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rebuilds the kit after an edit of labs, without Maven. It compiles the changed packages and those that use them, and
 * updates the kit's jars. So everything that reads the jars, such as the hash of cached grades, sees the change as
 * after a full build. {@code grading/kit} tries this class first, and falls back on Maven.
 */
public final class LabBuild {

    /** The exit codes. A JVM that fails exits with 1, which the launcher treats as {@link #NEEDS_MAVEN}. */
    enum Result {
        BUILT(0),
        DOES_NOT_COMPILE(2),
        NEEDS_MAVEN(3);

        private final int status;

        Result(int status) {
            this.status = status;
        }
    }

    private static final Pattern LAB_YAML = Pattern.compile("gossipkit/tests/([a-z]+)/lab\\.yaml");
    private static final Pattern LAB_FOLDER = Pattern.compile("gossipkit/(?:tests/|mutants/)?([a-z]+)(/.*)?");

    private final Path root;
    private final BuildInputs inputs;
    private final FileTime builtAt;
    private final StagedJars jars;
    private final PrintWriter out;
    private final ModuleSources apiTypes;
    private final ModuleSources checks;
    private final ModuleSources labResources;
    private final ModuleSources mutantDiffs;
    private final Set<String> labs;

    private LabBuild(Path root, Path work, PrintWriter out) throws IOException {
        this.root = root;
        this.inputs = BuildInputs.of(root);
        this.builtAt = Files.getLastModifiedTime(root.resolve("grading/target/kit.stamp"));
        this.jars = new StagedJars(root.resolve("grading/target/lib"), work);
        this.out = out;
        this.apiTypes = sourcesOf("exercise", "java");
        this.checks = sourcesOf("tests", "java");
        this.labResources = sourcesOf("tests", "resources");
        this.mutantDiffs = sourcesOf("mutants", "resources");
        this.labs = labResources
                .names()
                .map(LAB_YAML::matcher)
                .filter(Matcher::matches)
                .map(yaml -> yaml.group(1))
                .collect(Collectors.toSet());
    }

    /** The argument is the root of the checkout. */
    public static void main(String[] arguments) throws IOException {
        System.exit(run(Path.of(arguments[0]), new PrintWriter(System.out, true)).status);
    }

    /**
     * Builds what is newer than {@code kit.stamp}, the file that dates the last build. Prints the compiler's errors to
     * {@code out}. Unless the result is {@code BUILT}, no jar has changed.
     */
    static Result run(Path root, PrintWriter out) throws IOException {
        // The folder is beside the jars, so that each jar can be replaced atomically.
        try (TemporaryFolder work =
                new TemporaryFolder(Files.createTempDirectory(root.resolve("grading/target"), "lab-build"))) {
            return new LabBuild(root, work.path(), out).build();
        }
    }

    private ModuleSources sourcesOf(String module, String kind) throws IOException {
        return new ModuleSources(module, root.resolve(module + "/src/main/" + kind), jars.current(module));
    }

    private Result build() throws IOException {
        List<ModuleSources> trees = List.of(apiTypes, checks, labResources, mutantDiffs);
        Map<ModuleSources, Set<String>> changed = new HashMap<>();
        trees.forEach(tree -> changed.put(tree, tree.changedFolders(builtAt, this::isOfALab)));
        if (!changed.values().stream().flatMap(Set::stream).allMatch(this::isOfALab) || hasOtherChanges(trees)) {
            return Result.NEEDS_MAVEN;
        }
        Set<String> packages = new TreeSet<>(changed.get(apiTypes));
        packages.addAll(changed.get(checks));
        Result result = packages.isEmpty()
                ? Result.BUILT
                : new LabCompiler(apiTypes, checks, jars, new PackageDependencies(inputs.paths(), this::isOfALab))
                        .compile(packages, out);
        if (result == Result.BUILT) {
            copy(labResources, changed.get(labResources));
            copy(mutantDiffs, changed.get(mutantDiffs));
            if (!packages.isEmpty() || !changed.get(labResources).isEmpty()) {
                updateFingerprints();
            }
            jars.commit();
        }
        return result;
    }

    private boolean isOfALab(String folder) {
        Matcher lab = LAB_FOLDER.matcher(folder);
        return lab.matches() && labs.contains(lab.group(1));
    }

    private boolean hasOtherChanges(List<ModuleSources> trees) throws IOException {
        return inputs.hasChangedSince(builtAt, path -> trees.stream().noneMatch(tree -> path.startsWith(tree.root())));
    }

    private void copy(ModuleSources resources, Set<String> folders) throws IOException {
        jars.remove(resources.module(), resources.outdatedIn(folders));
        jars.add(resources.module(), CodeSources.contents(resources.root(), resources.sourcesIn(folders)::containsKey));
    }

    private void updateFingerprints() throws IOException {
        Path folder = jars.newFolder();
        SourceHashes.writeFingerprints(root, folder);
        jars.add("core", CodeSources.contents(folder, Fingerprint.RESOURCE::equals));
    }
}
