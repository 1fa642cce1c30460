package gossipkit.tests.purity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ByteVector;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Class files that javac does not make. */
class OddClassFilesTest {

    private static final String BOOTSTRAP_TYPE =
            "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;" + "Ljava/lang/Class;)Ljava/lang/Object;";

    private static byte[] classFile(int version, Consumer<ClassWriter> content) {
        return classFile(version, "odd/Odd", content);
    }

    private static byte[] classFile(int version, String name, Consumer<ClassWriter> content) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(version, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        content.accept(writer);
        writer.visitEnd();
        return writer.toByteArray();
    }

    private static byte[] withMethod(int access, Consumer<MethodVisitor> content) {
        return classFile(Opcodes.V17, writer -> {
            MethodVisitor method = writer.visitMethod(access | Opcodes.ACC_STATIC, "f", "()V", null, null);
            method.visitCode();
            content.accept(method);
            method.visitInsn(Opcodes.RETURN);
            method.visitMaxs(0, 0);
        });
    }

    private static List<String> uses(byte[] classFile) {
        return new Gate("gossipkit.swim", List.of(), Error.class)
                .violations(Map.of("odd.Odd", classFile)).stream()
                        .map(Violation::use)
                        .toList();
    }

    @Test
    void anEmptyClassIsInnocent() {
        assertThat(uses(classFile(Opcodes.V17, writer -> {}))).isEmpty();
    }

    @Test
    void aLabelOfASwitchMayOnlyDescribeAnEnumConstant() {
        ConstantDynamic type = invoking("java/lang/constant/ClassDesc", "of", "odd.Colour");
        ConstantDynamic time = invoking("java/lang/System", "nanoTime");

        assertThat(usesOfLabel(invoking("java/lang/Enum$EnumDesc", "of", type, "RED")))
                .isEmpty();
        assertThat(List.of(
                        time,
                        invoking("java/lang/Enum$EnumDesc", "of", time, "RED"),
                        invoking("java/lang/Enum$EnumDesc", "of", type, time)))
                .allSatisfy(label -> assertThat(usesOfLabel(label)).contains("calls System.nanoTime()"));
    }

    private static ConstantDynamic invoking(String owner, String name, Object... arguments) {
        return new ConstantDynamic(
                "invoke",
                "Ljava/lang/Object;",
                staticMethod("java/lang/invoke/ConstantBootstraps", "invoke"),
                Stream.concat(Stream.of(staticMethod(owner, name)), Stream.of(arguments))
                        .toArray());
    }

    private static Handle staticMethod(String owner, String name) {
        return new Handle(Opcodes.H_INVOKESTATIC, owner, name, "()V", false);
    }

    private static List<String> usesOfLabel(Object label) {
        Handle typeSwitch = staticMethod("java/lang/runtime/SwitchBootstraps", "typeSwitch");
        return uses(withMethod(0, method -> method.visitInvokeDynamicInsn("typeSwitch", "()V", typeSwitch, label)));
    }

    @Test
    void whatIsNoClassFileIsForbidden() {
        assertThat(uses(new byte[] {1, 2, 3}))
                .singleElement()
                .asString()
                .startsWith("is a class that cannot be checked");
    }

    @Test
    void noByteMakesTheGateFail() {
        byte[] right = withMethod(0, method -> method.visitLdcInsn("text"));
        assertThat(IntStream.range(0, right.length * Byte.SIZE)).allSatisfy(bit -> {
            byte[] wrong = right.clone();
            wrong[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThat(new Gate("gossipkit.swim", List.of(), Error.class).violations(Map.of("odd.Odd", wrong)))
                    .isNotNull();
        });
    }

    /** An attribute of a class, a method or its code. */
    private static final class Odd extends Attribute {

        private final boolean ofCode;

        Odd(boolean ofCode) {
            super("Odd");
            this.ofCode = ofCode;
        }

        @Override
        public boolean isCodeAttribute() {
            return ofCode;
        }

        @Override
        protected ByteVector write(ClassWriter writer, byte[] code, int length, int maxStack, int maxLocals) {
            return new ByteVector();
        }
    }

    @Test
    void anUnknownAttributeIsForbidden() {
        String told = "is a class that cannot be checked (unknown attribute Odd)";

        assertThat(uses(classFile(Opcodes.V17, writer -> writer.visitAttribute(new Odd(false)))))
                .containsExactly(told);
        assertThat(uses(withMethod(0, method -> method.visitAttribute(new Odd(false)))))
                .containsExactly(told);
        assertThat(uses(withMethod(0, method -> method.visitAttribute(new Odd(true)))))
                .containsExactly(told);
    }

    @Test
    void aClassOfAnOldJavaIsForbidden() {
        assertThat(uses(classFile(Opcodes.V1_8, writer -> {})))
                .containsExactly(
                        "is a class that cannot be checked (older than Java 9, where final fields can be set)");
    }

    @Test
    void aClassWithTheNameOfOneOfJavaIsForbidden() {
        assertThat(uses(classFile(Opcodes.V17, "java/lang/Thread", writer -> {})))
                .containsExactly("is a class that cannot be checked (it has the name of a class of Java)");
    }

    @Test
    void aClassWithTheNameOfOneOfTheGraderIsForbidden() {
        assertThat(uses(classFile(Opcodes.V17, "gossipkit/grading/remote/host/Steps", writer -> {})))
                .containsExactly("is a class that cannot be checked (it is in a package of the grader)");
    }

    @Test
    void whatCannotBeRewrittenIsStillRefused() {
        Gate gate = new Gate("gossipkit.swim", List.of(), ForbiddenApiTest.Trap.class);
        byte[] old = classFile(Opcodes.V1_8, writer -> {});

        assertThat(gate.violations(gate.rewrite(new TreeMap<>(Map.of("odd.Odd", old)))))
                .isNotEmpty();
    }

    @Test
    void twoClassesOfOneNameAreForbidden() {
        byte[] classFile = classFile(Opcodes.V17, writer -> {});
        assertThat(new Gate("gossipkit.swim", List.of(), Error.class)
                        .violations(Map.of("one", classFile, "two", classFile)))
                .extracting(Violation::place)
                .containsExactly("two: is a class that cannot be checked (there are two of that name)");
    }

    @Test
    void aSyntheticMethodIsReadLikeAnyOther() {
        byte[] exits = withMethod(Opcodes.ACC_SYNTHETIC, method -> {
            method.visitInsn(Opcodes.ICONST_0);
            method.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/System", "exit", "(I)V", false);
        });
        assertThat(uses(exits)).containsExactly("calls System.exit(...)");
    }

    @Test
    void anInheritedMemberIsFoundByTheNameOfAnyHeir() {
        byte[] waits = withMethod(0, method -> {
            method.visitLdcInsn("text");
            method.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/lang/String", "wait", "()V", false);
        });
        assertThat(uses(waits)).containsExactly("calls String.wait()");
    }

    @Test
    void onlyTheBootstrapMethodsOfJavacAreAllowed() {
        Handle other = new Handle(
                Opcodes.H_INVOKESTATIC, "java/lang/invoke/ConstantBootstraps", "nullConstant", BOOTSTRAP_TYPE, false);
        byte[] calls = withMethod(0, method -> method.visitInvokeDynamicInsn("f", "()V", other));
        byte[] loads = withMethod(0, method -> {
            method.visitLdcInsn(new ConstantDynamic("f", "Ljava/lang/Object;", other));
            method.visitInsn(Opcodes.POP);
        });
        assertThat(uses(calls)).contains("uses java.lang.invoke.ConstantBootstraps");
        assertThat(uses(loads)).contains("uses java.lang.invoke.ConstantBootstraps");
    }

    @Test
    void aBootstrapMethodOfJavacIsNoConstant() {
        Handle lambdas = new Handle(
                Opcodes.H_INVOKESTATIC, "java/lang/invoke/LambdaMetafactory", "metafactory", BOOTSTRAP_TYPE, false);
        byte[] loads = withMethod(0, method -> {
            method.visitLdcInsn(lambdas);
            method.visitInsn(Opcodes.POP);
        });
        assertThat(uses(loads)).contains("uses java.lang.invoke.LambdaMetafactory");
    }
}
