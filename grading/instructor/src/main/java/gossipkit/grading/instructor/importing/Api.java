package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.ClassSource;
import gossipkit.grading.remote.objects.ObjectClient;
import gossipkit.tests.Forward;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** What learners must write of a reference, as two classes: the starter, and the stand-in that the tests call. */
final class Api {

    private final Exercise exercise;
    private final Class<?> reference;
    private final UnaryOperator<String> moved;

    /** @param moved gives the full name that a top-level type has in the lab */
    Api(Exercise exercise, UnaryOperator<String> moved) {
        this.exercise = exercise;
        this.reference = exercise.reference().type();
        this.moved = moved;
    }

    /** The members of a class and of its own superclasses that are not private, in the order of their sources. */
    static Stream<Executable> declaredBy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, one -> one.getClassLoader() != null, Class::getSuperclass)
                .flatMap(one -> inOrder(
                        one,
                        Stream.concat(
                                Stream.of(one.getDeclaredConstructors()).filter(any -> one == type),
                                Stream.of(one.getDeclaredMethods()))))
                .filter(member -> !member.isSynthetic() && !Modifier.isPrivate(member.getModifiers()));
    }

    private static Stream<Executable> inOrder(Class<?> type, Stream<? extends Executable> members) {
        ClassNode node = new ClassNode();
        new ClassReader(ClassFiles.read(type.getClassLoader(), type.getName())).accept(node, ClassReader.SKIP_CODE);
        List<String> names = node.methods.stream().map(method -> method.name).toList();
        return members.map(Executable.class::cast)
                .sorted(Comparator.comparingInt(
                                (Executable member) -> member instanceof Method ? names.indexOf(member.getName()) : -1)
                        .thenComparingInt(Executable::getParameterCount)
                        .thenComparing(Executable::toString));
    }

    /** The classes that its declaration names. */
    static Stream<Class<?>> typesOf(Executable member) {
        return Stream.of(member.getGenericParameterTypes(), member.getGenericExceptionTypes(), new Type[] {
                    member instanceof Method method ? method.getGenericReturnType() : void.class
                })
                .flatMap(Stream::of)
                .flatMap(Api::classesIn);
    }

    private static Stream<Class<?>> classesIn(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                    .flatMap(Api::classesIn);
        } else if (type instanceof WildcardType wildcard) {
            return Stream.of(wildcard.getUpperBounds(), wildcard.getLowerBounds())
                    .flatMap(Stream::of)
                    .flatMap(Api::classesIn);
        } else if (type instanceof GenericArrayType array) {
            return classesIn(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain) {
            return plain.isArray() ? classesIn(plain.getComponentType()) : Stream.of(plain);
        }
        return Stream.empty();
    }

    /** What the reference declares for others: what the tests call, what it overrides, and its public constructors. */
    List<Executable> members() {
        ClassSource source = new ClassSource(reference, moved);
        Set<String> keys = new HashSet<>();
        return declaredBy(reference)
                .filter(member -> exercise.uses().has(member) && typesOf(member).allMatch(exercise::isShared)
                        || overrides(member, source)
                        || Modifier.isPublic(member.getModifiers())
                                && member instanceof Constructor
                                && typesOf(member).allMatch(exercise::isShared))
                .filter(member -> keys.add(source.key(member)))
                .toList();
    }

    private boolean overrides(Executable member, ClassSource source) {
        return member instanceof Method
                && source.supertypes().stream()
                        .filter(exercise::isShared)
                        .flatMap(Api::inherited)
                        .anyMatch(method -> source.key(method).equals(source.key(member)));
    }

    private static Stream<Method> inherited(Class<?> type) {
        return Stream.of(type.getMethods()).filter(method -> !Modifier.isStatic(method.getModifiers()));
    }

    /** The class that learners begin with. A member belongs to the first task that calls it, or else to the last. */
    String starter(String packageName, List<Task> tasks) {
        ClassSource source = new ClassSource(reference, moved);
        List<String> members = new ArrayList<>(constants(source));
        Set<Task> open = new LinkedHashSet<>(tasks);
        for (Executable member : members()) {
            Task task = tasks.stream()
                    .filter(one -> one.uses().has(member))
                    .findFirst()
                    .orElse(tasks.get(tasks.size() - 1));
            open.remove(task);
            String todo = "TODO " + (tasks.indexOf(task) + 1) + ": ";
            String name = member instanceof Method ? member.getName() : reference.getSimpleName();
            members.add((overrides(member, source) ? "@Override\n" : "")
                    + source.member(
                            member,
                            "// " + todo + "replace the next line.",
                            "throw new UnsupportedOperationException(\"" + todo + name + "\");"));
        }
        open.forEach(task -> members.add("// TODO " + (tasks.indexOf(task) + 1) + ": the task " + task.id()
                + " has no method of its own. Its checks use those above."));
        List<Class<?>> parents = new ArrayList<>(interfaces(source, false));
        source.supertypes().stream()
                .filter(type -> !type.isInterface() && type.getClassLoader() == null)
                .limit(1)
                .filter(type -> type != Object.class && type != Record.class)
                .forEach(parents::add);
        return source.file(
                packageName,
                "/** Your class. Add the fields and the private methods that you need. */\npublic",
                parents,
                members);
    }

    /** The class that the tests call. It hands each call to the grader. */
    String standIn(String packageName) {
        ClassSource source = new ClassSource(reference, moved);
        List<Class<?>> interfaces = interfaces(source, true);
        List<Executable> all = new ArrayList<>(members());
        Set<String> keys = all.stream().map(source::key).collect(Collectors.toCollection(HashSet::new));
        Stream.concat(
                        Stream.of(Object.class.getMethods()).filter(method -> !Modifier.isFinal(method.getModifiers())),
                        interfaces.stream().flatMap(Api::inherited).filter(this::isForwarded))
                .sorted(Comparator.comparing(Method::toString))
                .filter(method -> keys.add(source.key(method)))
                .forEach(all::add);
        List<String> members = new ArrayList<>(constants(source));
        all.forEach(member -> members.add(source.member(member, forwarding(member, source))));
        return source.file(
                packageName,
                "/** What the tests call in place of the learner's class. Written by \"kit lab import\". */\n@SuppressWarnings(\"unchecked\")\npublic final",
                interfaces,
                members);
    }

    /** A default method of the JDK only calls others, but a learner may override one of the vocabulary. */
    private boolean isForwarded(Method method) {
        return !method.isDefault() || method.getDeclaringClass().getClassLoader() != null;
    }

    private String forwarding(Executable member, ClassSource source) {
        String signature = ObjectClient.signature(
                member instanceof Method ? member.getName() : "new", member.getParameterTypes(), reference, moved);
        String call = "%s.call(%s.class, %s, \"%s\", new Object[] {%s});"
                .formatted(
                        source.text(Forward.class),
                        reference.getSimpleName(),
                        Modifier.isStatic(member.getModifiers()) ? "null" : "this",
                        signature,
                        Stream.of(member.getParameters())
                                .map(Parameter::getName)
                                .collect(Collectors.joining(", ")));
        return member instanceof Method method && method.getReturnType() != void.class
                ? "return (" + source.text(method.getGenericReturnType()) + ") " + call
                : call;
    }

    /** Those that no other of them extends, the lab's own first. */
    private List<Class<?>> interfaces(ClassSource source, boolean withThoseOfTheJdksClasses) {
        Class<?> ofLab = exercise.labInterface().type();
        List<Class<?>> inheritable = source.supertypes().stream()
                .filter(type -> exercise.isShared(type) && (type.isInterface() || !withThoseOfTheJdksClasses))
                .toList();
        return Stream.concat(
                        Stream.of(ofLab),
                        inheritable.stream()
                                .filter(type -> type.isInterface() && type != ofLab)
                                .filter(type -> inheritable.stream()
                                        .noneMatch(other -> other != type && type.isAssignableFrom(other))))
                .toList();
    }

    /** Only those that the tests name: another may be a part of the solution. */
    private List<String> constants(ClassSource source) {
        return Stream.of(reference.getDeclaredFields())
                .filter(field -> ClassSource.isConstant(field) && !Modifier.isPrivate(field.getModifiers()))
                .filter(field -> exercise.tests().stream()
                        .anyMatch(test -> test.text().words().contains(field.getName())))
                .map(source::constant)
                .toList();
    }
}
