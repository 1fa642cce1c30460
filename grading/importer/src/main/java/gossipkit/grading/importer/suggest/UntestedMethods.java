package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.sequence.Term;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.TypeInsnNode;

/** Lists the methods of the reference for which no test could be suggested, each with the reason. */
final class UntestedMethods {

    private final RecordedCalls examples;
    private final Set<Term> answered;
    private final ReferenceOracle oracle;
    private final ReferenceTypes types;

    UntestedMethods(RecordedCalls examples, List<FuzzedInput> inputs, ReferenceOracle oracle, ReferenceTypes types) {
        this.examples = examples;
        this.oracle = oracle;
        this.types = types;
        this.answered = inputs.stream()
                .flatMap(input -> input.sequence().calls().stream())
                .flatMap(Term::nodes)
                .filter(Term::isCall)
                .map(Term::member)
                .collect(Collectors.toSet());
    }

    SortedMap<String, String> find() {
        SortedMap<String, String> reasons = new TreeMap<>();
        types.all()
                .filter(type -> !types.isGiven(type))
                .flatMap(type -> Stream.<Executable>concat(
                        Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors())))
                .filter(UntestedMethods::isCallableAndExplicit)
                .forEach(member -> reason(member).ifPresent(why -> reasons.put(signature(member), why)));
        return reasons;
    }

    /** A sentence for each exception that a method threw, the reference's own code creates, and no test expects. */
    SortedSet<String> unexpectedExceptions(CompiledSubject reference) {
        Set<String> createdTypes = ReferenceConstants.instructions(
                        reference.classes().values())
                .filter(instruction -> instruction.getOpcode() == Opcodes.NEW)
                .map(instruction -> ((TypeInsnNode) instruction).desc.replace('/', '.'))
                .collect(Collectors.toSet());
        SortedSet<String> found = new TreeSet<>();
        oracle.unexpected().forEach((call, thrown) -> {
            for (String type : thrown) {
                types.overloads(call).stream()
                        .limit(1)
                        .filter(any -> createdTypes.contains(type))
                        .forEach(member -> found.add(signature(member) + " throws " + ClassFiles.simpleName(type)));
            }
        });
        return found;
    }

    /** Leaves out what tests cannot call, and what javac may have generated. */
    private static boolean isCallableAndExplicit(Executable member) {
        Class<?> owner = member.getDeclaringClass();
        boolean generated = member.isSynthetic()
                || member instanceof Constructor && member.getParameterCount() == 0
                || owner.isEnum() && List.of("values", "valueOf").contains(member.getName())
                || owner.isRecord() && Modifier.isFinal(member.getModifiers());
        return !generated && (member.getModifiers() & (Modifier.PRIVATE | Modifier.ABSTRACT)) == 0;
    }

    private Optional<String> reason(Executable member) {
        Predicate<Term> callsMember = call -> types.overloads(call).indexOf(member) == 0;
        if (oracle.varying().stream().anyMatch(callsMember)) {
            return Optional.of("its answer varies between runs of the reference, and is not asserted where it does");
        } else if (answered.stream().anyMatch(callsMember)) {
            return Optional.empty();
        } else if (examples.sequences().stream()
                .flatMap(one -> one.calls().stream())
                .anyMatch(callsMember)) {
            return Optional.of(
                    "outside your tests, the reference throws, takes too long, or uses files or standard input");
        }
        return Optional.of(
                examples.called().stream().anyMatch(callsMember)
                        ? "your tests call it with, or on, an object that the kit cannot write, such as a lambda, a mock or a very large value"
                        : "no test calls it directly, or only from other threads");
    }

    private static String signature(Executable member) {
        String owner = member.getDeclaringClass().getSimpleName();
        return (member instanceof Constructor ? "new " + owner : owner + "." + member.getName())
                + Stream.of(member.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
