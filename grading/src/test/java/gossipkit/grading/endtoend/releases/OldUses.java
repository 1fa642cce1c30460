package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import java.util.Collection;
import java.util.stream.Collectors;
import javassist.Modifier;

/** Writes Java that uses types and members as an earlier release declared them. */
final class OldUses {

    private OldUses() {}

    /** A class among the hidden checks of swim, with a line for each of those parts. */
    static String source(Collection<JApiCompatibility> parts) {
        return parts.stream()
                .map(part -> "    { " + statement(part).replace('$', '.') + " }\n")
                .collect(Collectors.joining(
                        "",
                        "package gossipkit.tests.swim.hidden;\nabstract class Uses {\n",
                        "    abstract <T> T any(Class<T> type);\n}\n"));
    }

    private static String statement(JApiCompatibility part) {
        if (part instanceof JApiField field) {
            return field.getType().getOldValue() + " value = " + any(field.getjApiClass()) + "." + field.getName()
                    + ";";
        }
        if (part instanceof JApiBehavior behavior) {
            return behavior.getChangeStatus() == JApiChangeStatus.NEW
                    ? useOfFinal(behavior.getjApiClass())
                    : call(behavior);
        }
        return useOfFinal((JApiClass) part);
    }

    /** A new abstract method, or a change of the type itself, is harmless only if nobody could extend the type. */
    private static String useOfFinal(JApiClass type) {
        assertThat(Modifier.isFinal(type.getOldClass().orElseThrow().getModifiers()))
                .withFailMessage("a change of %s breaks its subtypes", type.getFullyQualifiedName())
                .isTrue();
        return any(type) + ";";
    }

    private static String call(JApiBehavior behavior) {
        String arguments = behavior.getParameters().stream()
                .map(parameter -> "any(" + parameter.getType() + ".class)")
                .collect(Collectors.joining(", ", "(", ");"));
        if (behavior instanceof JApiMethod method) {
            JApiClass owner = method.getjApiClass();
            boolean isStatic =
                    Modifier.isStatic(method.getOldMethod().orElseThrow().getModifiers());
            String result = method.getReturnType().getOldReturnType();
            return (result.equals("void") ? "" : result + " value = ")
                    + (isStatic ? owner.getFullyQualifiedName() : any(owner)) + "." + method.getName() + arguments;
        }
        return "new " + behavior.getjApiClass().getFullyQualifiedName() + arguments;
    }

    private static String any(JApiClass type) {
        return "any(" + type.getFullyQualifiedName() + ".class)";
    }
}
