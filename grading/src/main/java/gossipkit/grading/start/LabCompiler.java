package gossipkit.grading.start;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.start.LabBuild.Result;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Compiles the changed packages of labs into the {@link StagedJars}, for the quick build of {@link LabBuild}. */
final class LabCompiler {

    /** The libraries of {@code tests/pom.xml}: a check that compiles here must compile with Maven too. */
    static final Pattern LIBRARY_OF_CHECKS = Pattern.compile(
            "(jqwik-api|assertj-core|byte-buddy|junit-jupiter(-api|-params)?|opentest4j|junit-platform-commons"
                    + "|apiguardian-api|jspecify|asm(-analysis|-commons|-tree)?)-\\d.*");

    private final ModuleSources apiTypes;
    private final ModuleSources checks;
    private final StagedJars jars;
    private final PackageDependencies dependencies;
    private final StringWriter errors = new StringWriter();

    LabCompiler(ModuleSources apiTypes, ModuleSources checks, StagedJars jars, PackageDependencies dependencies) {
        this.apiTypes = apiTypes;
        this.checks = checks;
        this.jars = jars;
        this.dependencies = dependencies;
    }

    /** Compiles the changed packages and, if that is not enough, their users. Prints errors to {@code out}. */
    Result compile(Set<String> changed, PrintWriter out) throws IOException {
        Result result = compileOnly(changed);
        Set<String> withUsers = dependencies.withUsersInLabs(changed);
        if (result != Result.BUILT && !withUsers.equals(changed)) {
            jars.discard();
            errors.getBuffer().setLength(0);
            result = compileOnly(withUsers);
        }
        out.append(errors.getBuffer()).flush();
        return result;
    }

    /** Returns {@code NEEDS_MAVEN} if a changed class affects a package that is not among {@code packages}. */
    private Result compileOnly(Set<String> packages) throws IOException {
        for (ModuleSources tree : List.of(apiTypes, checks)) {
            // Removes the old classes first, so that nothing compiles against a class whose source is gone.
            Map<String, byte[]> before = jars.remove(tree.module(), tree.outdatedIn(packages));
            Path classes = jars.newFolder();
            if (!javac(tree, tree.sourcesIn(packages).values(), classes)) {
                return Result.DOES_NOT_COMPILE;
            }
            Map<String, byte[]> after = CodeSources.contents(classes, name -> true);
            if (!packages.containsAll(dependencies.affectedBy(classesThatDiffer(before, after)))) {
                return Result.NEEDS_MAVEN;
            }
            jars.add(tree.module(), after);
        }
        return Result.BUILT;
    }

    private static Set<String> classesThatDiffer(Map<String, byte[]> before, Map<String, byte[]> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Arrays.equals(before.get(name), after.get(name)));
        return names;
    }

    private boolean javac(ModuleSources tree, Collection<Path> sources, Path classes) throws IOException {
        List<String> files = sources.stream()
                .map(Path::toString)
                .filter(file -> file.endsWith(".java"))
                .toList();
        if (files.isEmpty()) {
            return true;
        }
        List<Path> classPath = new ArrayList<>(List.of(jars.current(apiTypes.module())));
        if (tree == checks) {
            classPath.add(jars.current(checks.module()));
            classPath.addAll(jars.named(LIBRARY_OF_CHECKS));
        }
        List<String> arguments = ThisJava.compilerOptions(JavaRelease.DEFAULT);
        arguments.addAll(List.of("-d", classes.toString(), "-cp"));
        arguments.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        arguments.addAll(files);
        PrintWriter out = new PrintWriter(errors);
        return ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new)) == 0;
    }
}
