package gossipkit.tests.purity;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Follows the calls from the allowed methods of a type to static fields that they assign, or that hold a container.
 * It does not follow a call into overriding methods, or into the public methods of another allowed type, which has its
 * own scan.
 */
final class StaticStateScan {
    private static final Pattern CONTAINER =
            Pattern.compile("L.*(Map|Set|List|Queue|Deque|Hashtable|Vector|Cache|Reference|Atomic\\w+|ClassValue);");

    /** Class loading, reflection and threads: nearly all code reaches them, and the gate hides their objects. */
    private static final Pattern RUNTIME = Pattern.compile("(jdk/internal|java/lang/(invoke|ref|reflect))/.*"
            + "|java/lang/(Class|ClassLoader|Module|System|SecurityManager|Thread)|java/security/AccessController");

    private final AllowedTypes allowed;
    private final Map<String, Optional<ClassNode>> classes = new HashMap<>();

    private record Call(String owner, String name, String descriptor) {}

    StaticStateScan(AllowedTypes allowed) {
        this.allowed = allowed;
    }

    /** The fields that the type with this internal name reaches, each as {@code Class.field}. */
    SortedSet<String> fieldsOf(String type) {
        Deque<Call> next = new ArrayDeque<>();
        read(type).filter(node -> isVisible(node.access)).stream()
                .flatMap(node -> node.methods.stream())
                .filter(method -> isEntry(type, method))
                .forEach(method -> next.add(new Call(type, method.name, method.desc)));
        Set<Call> seen = new HashSet<>(next);
        SortedSet<String> fields = new TreeSet<>();
        while (!next.isEmpty()) {
            for (AbstractInsnNode code : codeOf(next.remove(), type)) {
                if (code instanceof FieldInsnNode field && isState(field)) {
                    fields.add(field.owner.replaceFirst(".*/", "") + "." + field.name);
                }
                callsOf(code)
                        .filter(call -> !RUNTIME.matcher(call.owner()).matches() && seen.add(call))
                        .forEach(next::add);
            }
        }
        return fields;
    }

    private static boolean isState(FieldInsnNode field) {
        return field.getOpcode() == Opcodes.PUTSTATIC
                || field.getOpcode() == Opcodes.GETSTATIC
                        && CONTAINER.matcher(field.desc).matches();
    }

    private static boolean isVisible(int access) {
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0;
    }

    private boolean isEntry(String type, MethodNode method) {
        return isVisible(method.access)
                && allowed.allows(type.replace('/', '.'))
                && DeniedMembers.IN_TESTS
                        .method(List.of(type), method.name, method.desc)
                        .isEmpty();
    }

    private Iterable<AbstractInsnNode> codeOf(Call call, String scanned) {
        for (Optional<ClassNode> type = read(call.owner());
                type.isPresent();
                type = type.map(node -> node.superName).flatMap(this::read)) {
            ClassNode owner = type.get();
            for (MethodNode method : owner.methods) {
                if (method.name.equals(call.name()) && method.desc.equals(call.descriptor())) {
                    boolean hasOwnScan =
                            !owner.name.equals(scanned) && isVisible(owner.access) && isEntry(owner.name, method);
                    return hasOwnScan ? List.of() : method.instructions;
                }
            }
        }
        return List.of();
    }

    private static Stream<Call> callsOf(AbstractInsnNode code) {
        if (code instanceof InvokeDynamicInsnNode lambda) {
            return Stream.of(lambda.bsmArgs)
                    .filter(Handle.class::isInstance)
                    .map(Handle.class::cast)
                    .map(target -> new Call(target.getOwner(), target.getName(), target.getDesc()));
        }
        return code instanceof MethodInsnNode call
                ? Stream.of(new Call(call.owner, call.name, call.desc))
                : Stream.empty();
    }

    private Optional<ClassNode> read(String type) {
        return classes.computeIfAbsent(type, name -> {
            try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
                if (in == null) {
                    return Optional.empty();
                }
                ClassNode node = new ClassNode();
                new ClassReader(in).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                return Optional.of(node);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
