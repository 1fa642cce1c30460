package gossipkit.tests.purity;

import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;

/**
 * Tells the gate which bootstrap constants javac emits for lambdas, string concatenation, records and switches. These
 * constants are allowed, although they name types that source code may not use.
 */
final class AllowedBootstraps {
    private static final Set<String> METHODS = Set.of(
            "java/lang/invoke/LambdaMetafactory.metafactory",
            "java/lang/invoke/LambdaMetafactory.altMetafactory",
            "java/lang/invoke/StringConcatFactory.makeConcat",
            "java/lang/invoke/StringConcatFactory.makeConcatWithConstants",
            "java/lang/runtime/ObjectMethods.bootstrap",
            "java/lang/runtime/SwitchBootstraps.typeSwitch",
            "java/lang/runtime/SwitchBootstraps.enumSwitch");

    private AllowedBootstraps() {}

    /** Whether that constant is a bootstrap method that javac or the gate needs. */
    static boolean isAllowed(Object constant) {
        return METHODS.contains(methodOf(constant)) || BulkOperationRewriter.BOOTSTRAP.equals(constant);
    }

    /** Whether that constant is a label in a pattern switch that javac computes: an enum's value or a primitive type. */
    static boolean isSwitchLabel(Object constant) {
        return constant instanceof ConstantDynamic label && (isEnumValue(label) || isPrimitiveType(label));
    }

    private static boolean isPrimitiveType(ConstantDynamic label) {
        return methodOf(label.getBootstrapMethod()).equals("java/lang/invoke/ConstantBootstraps.primitiveClass")
                && label.getBootstrapMethodArgumentCount() == 0;
    }

    /** Such as {@code EnumDesc.of(ClassDesc.of("Colour"), "RED")}. */
    private static boolean isEnumValue(ConstantDynamic label) {
        return calls(label, "java/lang/Enum$EnumDesc.of", 2)
                && label.getBootstrapMethodArgument(1) instanceof ConstantDynamic type
                && calls(type, "java/lang/constant/ClassDesc.of", 1);
    }

    /** Whether the constant calls that method with the given number of arguments, the last being a string. */
    private static boolean calls(ConstantDynamic constant, String method, int arguments) {
        return methodOf(constant.getBootstrapMethod()).equals("java/lang/invoke/ConstantBootstraps.invoke")
                && constant.getBootstrapMethodArgumentCount() == 1 + arguments
                && methodOf(constant.getBootstrapMethodArgument(0)).equals(method)
                && constant.getBootstrapMethodArgument(arguments) instanceof String;
    }

    private static String methodOf(Object constant) {
        return constant instanceof Handle handle ? handle.getOwner() + "." + handle.getName() : "";
    }
}
