package gossipkit.tests.purity;

import com.sun.source.util.JavacTask;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.ToolProvider;

/**
 * A method, constructor or field of the JDK that a program can name.
 *
 * @param type the binary name of the type that declares it
 * @param parameters their erased types
 */
record JdkMember(String type, String name, boolean isField, List<String> parameters) {
    /** The modules of which the gate allows any type. */
    private static final List<String> MODULES = List.of("java.base", "java.logging");

    /** The members that javac knows when it compiles for that release. */
    static Set<JdkMember> ofRelease(int release) {
        List<String> options = List.of("-proc:none", "--release", Integer.toString(release));
        JavacTask javac =
                (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, options, null, null);
        return MODULES.stream()
                .map(javac.getElements()::getModuleElement)
                .flatMap(module -> ElementFilter.exportsIn(module.getDirectives()).stream())
                .filter(export -> export.getTargetModules() == null)
                .flatMap(export -> membersOf(export.getPackage()))
                .map(member -> of(member, javac))
                .collect(Collectors.toSet());
    }

    private static Stream<Element> membersOf(Element parent) {
        return parent.getEnclosedElements().stream()
                .filter(child ->
                        Stream.of(Modifier.PUBLIC, Modifier.PROTECTED).anyMatch(child.getModifiers()::contains))
                .flatMap(child -> child instanceof TypeElement ? membersOf(child) : Stream.of(child));
    }

    private static JdkMember of(Element member, JavacTask javac) {
        List<? extends Element> parameters =
                member instanceof ExecutableElement method ? method.getParameters() : List.of();
        return new JdkMember(
                javac.getElements()
                        .getBinaryName((TypeElement) member.getEnclosingElement())
                        .toString(),
                member.getSimpleName().toString(),
                member.getKind().isField(),
                parameters.stream()
                        .map(parameter -> javac.getTypes()
                                .erasure(parameter.asType())
                                .toString()
                                .replace("...", "[]"))
                        .toList());
    }

    /** The name with the simple names of the parameter types: {@code shuffle(List,RandomGenerator)}. */
    String signature() {
        return isField ? name : name + "(" + String.join(",", parameters).replaceAll("\\w+\\.", "") + ")";
    }
}
