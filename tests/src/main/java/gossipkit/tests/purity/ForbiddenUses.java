package gossipkit.tests.purity;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.MethodRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * What one class names and must not. A {@link Remapper} is there to give things other names, so it is asked about every
 * name in a class file: in code, descriptors, signatures, constants, annotations and attributes. This one leaves them
 * as they are, and looks at them.
 */
final class ForbiddenUses extends Remapper {

    /** javac lists it in each class that has a lambda. */
    static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";

    private final OwnClasses own;
    private final ClassNode type;
    private final AllowedTypes allowed;
    private final DeniedMembers denied;
    private final Set<Violation> found = new LinkedHashSet<>();
    private int line;

    /**
     * @param own all classes that were handed in
     * @param type one of them
     * @param allowed the types that it may use besides them
     * @param denied the members of those that it may not use all the same
     */
    ForbiddenUses(OwnClasses own, ClassNode type, AllowedTypes allowed, DeniedMembers denied) {
        super(Opcodes.ASM9);
        this.own = own;
        this.type = type;
        this.allowed = allowed;
        this.denied = denied;
    }

    void addTo(Collection<Violation> all) {
        type.accept(new Names());
        type.methods.forEach(this::addDeclaration);
        // An own interface can be implemented by a method that is inherited from outside: it is called by either name.
        own.interfaceMethods(type).forEach(method -> mapMethodName(type.name, method.name, method.desc));
        found.stream().filter(this::isNews).forEach(all::add);
    }

    /** The first forbidden name in one instruction. */
    Optional<Violation> in(AbstractInsnNode instruction) {
        found.clear();
        instruction.accept(new Code(new MethodNode()));
        return found.stream().findFirst();
    }

    /** What is forbidden about a method, whatever its code is. */
    Optional<Violation> inDeclaration(MethodNode method) {
        found.clear();
        addDeclaration(method);
        return found.stream().findFirst();
    }

    /** What is forbidden about the code that a call on an own class reaches, if the class inherits it from outside. */
    Optional<Violation> inInherited(String owner, String name, String descriptor) {
        found.clear();
        mapMethodName(owner, name, descriptor);
        List<String> declaring = own.outsideOwners(owner, name, descriptor).stream()
                .filter(outside -> OwnClasses.areDeclaring(Set.of(outside), name, descriptor))
                .toList();
        if (declaring.stream().noneMatch(this::isAllowed)) {
            declaring.forEach(this::map);
        }
        if (!declaring.isEmpty()) {
            mapMethodDesc(descriptor);
        }
        return found.stream().findFirst();
    }

    private boolean isAllowed(String name) {
        return own.contain(name) || allowed.allows(name.replace('/', '.'));
    }

    private void addDeclaration(MethodNode method) {
        if ((method.access & Opcodes.ACC_NATIVE) != 0) {
            add(new Refusal(Category.NATIVE), "declares native " + method.name + "()");
        }
        if ((method.name + method.desc).equals("finalize()V")) {
            add(new Refusal(Category.GARBAGE_COLLECTION), "declares finalize()");
        }
    }

    /** Most names stand in several places; those without a line tell nothing more. */
    private boolean isNews(Violation violation) {
        return violation.line() > 0
                || found.stream()
                        .noneMatch(other -> other.line() > 0 && other.use().equals(violation.use()));
    }

    @Override
    public String map(String name) {
        String binaryName = name.replace('/', '.');
        if (!isAllowed(name)) {
            add(Refusal.ofType(binaryName), "uses " + binaryName.replace('$', '.'));
        }
        return name;
    }

    @Override
    public String mapMethodName(String owner, String name, String descriptor) {
        Set<String> outside = own.outsideOwners(owner, name, descriptor);
        denied.method(outside, name, descriptor)
                .or(() -> ofSubclassOfThread(owner, outside))
                .filter(_ -> !own.contain(owner) || OwnClasses.areDeclaring(outside, name, descriptor))
                .filter(_ -> !takesStreamsOfTheJdk(name))
                .ifPresent(refusal -> add(refusal, "calls " + call(owner, name, descriptor)));
        return name;
    }

    /** The grader's stand-ins replace only the calls that name {@code Thread} itself. */
    private Optional<Refusal> ofSubclassOfThread(String owner, Set<String> outside) {
        return own.contain(owner) && outside.contains("java/lang/Thread")
                ? Optional.of(new Refusal(Category.THREADS, "your code must not use a subclass of Thread"))
                : Optional.empty();
    }

    /** Those are all sequential. Only an own stream can claim to be parallel, and so make the result parallel. */
    private boolean takesStreamsOfTheJdk(String method) {
        return method.matches("concat|gather|takeWhile|dropWhile") && !own.implementAStream();
    }

    @Override
    public String mapFieldName(String owner, String name, String descriptor) {
        DeniedMembers.field(owner, name).ifPresent(refusal -> add(refusal, "uses " + simpleName(owner) + "." + name));
        return name;
    }

    private static String call(String owner, String name, String descriptor) {
        String arguments = descriptor.startsWith("()") ? "()" : "(...)";
        return name.equals(DeniedMembers.CONSTRUCTOR)
                ? "new " + simpleName(owner) + arguments
                : simpleName(owner) + "." + name + arguments;
    }

    private static String simpleName(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }

    private void add(Refusal refusal, String use) {
        found.add(new Violation(refusal.category(), OwnClasses.sourceFile(type), line, use, refusal.because()));
    }

    /** Hands over the names in a class; the copy that it makes is thrown away. */
    private final class Names extends ClassRemapper {

        Names() {
            super(Opcodes.ASM9, new ClassNode(), ForbiddenUses.this);
        }

        @Override
        public void visitInnerClass(String name, String outerName, String innerName, int access) {
            if (!name.equals(LOOKUP)) {
                super.visitInnerClass(name, outerName, innerName, access);
            }
        }

        @Override
        protected MethodVisitor createMethodRemapper(MethodVisitor copy) {
            return new Code(copy);
        }
    }

    private final class Code extends MethodRemapper {

        Code(MethodVisitor copy) {
            super(Opcodes.ASM9, copy, ForbiddenUses.this);
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            mapMethodDesc(descriptor);
            for (Object argument : arguments) {
                if (!AllowedBootstraps.isSwitchLabel(argument)) {
                    mapValue(argument);
                }
            }
            if (!AllowedBootstraps.isAllowed(bootstrap)) {
                mapValue(bootstrap);
            }
        }

        @Override
        public void visitLocalVariable(
                String name, String descriptor, String signature, Label start, Label end, int index) {
            line = 0;
            super.visitLocalVariable(name, descriptor, signature, start, end, index);
        }

        @Override
        public void visitEnd() {
            line = 0;
        }
    }
}
