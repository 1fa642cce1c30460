package gossipkit.grading.remote.host.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.purity.Gate;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A method that the gate allows and a stand-in lacks would crash a correct submission. */
class PrintingLoggerTest {

    static Stream<Arguments> standIns() {
        return Stream.of(
                Arguments.of(Logger.class, PrintingLogger.class),
                Arguments.of(Handler.class, PrintingHandler.class),
                Arguments.of(ConsoleHandler.class, PrintingHandler.class),
                Arguments.of(SimpleFormatter.class, PrintingHandler.Format.class));
    }

    @ParameterizedTest
    @MethodSource("standIns")
    void aStandInHasEachMethodThatTheGateAllows(Class<?> real, Class<?> standIn) {
        List<String> allowed = Stream.of(real.getMethods())
                .filter(method -> isAllowed(real, method))
                .map(PrintingLoggerTest::signature)
                .toList();

        assertThat(Stream.of(standIn.getMethods()).map(PrintingLoggerTest::signature))
                .containsAll(allowed);
    }

    private static String signature(Method method) {
        return (Modifier.isStatic(method.getModifiers()) ? "static " : "")
                + method.getName()
                + Type.getMethodDescriptor(method)
                        .replace(
                                "gossipkit/grading/remote/host/jdk/PrintingHandler$Format",
                                "java/util/logging/Formatter")
                        .replace("gossipkit/grading/remote/host/jdk/Printing", "java/util/logging/");
    }

    private static boolean isAllowed(Class<?> owner, Method method) {
        ClassWriter caller = new ClassWriter(0);
        caller.visit(Opcodes.V17, 0, "Caller", null, "java/lang/Object", null);
        caller.visitMethod(0, "call", "()V", null, null)
                .visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL,
                        Type.getInternalName(owner),
                        method.getName(),
                        Type.getMethodDescriptor(method),
                        false);
        return new Gate("gossipkit.swim", List.of(), Error.class)
                .violations(Map.of("Caller", caller.toByteArray()))
                .isEmpty();
    }
}
