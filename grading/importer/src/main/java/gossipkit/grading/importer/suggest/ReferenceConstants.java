package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Term;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** The numbers and strings in the reference's bytecode, except exception messages. The fuzzer uses them as inputs. */
record ReferenceConstants(List<BigDecimal> numbers, List<String> strings) {

    private static final int CHARS_MAX = 40;

    static ReferenceConstants of(Collection<byte[]> classFiles) {
        SortedSet<BigDecimal> numbers = new TreeSet<>(List.of(BigDecimal.ZERO, BigDecimal.ONE));
        SortedSet<String> strings = new TreeSet<>();
        instructions(classFiles).flatMap(ReferenceConstants::constantsIn).forEach(constant -> {
            if (constant instanceof Number number && Double.isFinite(number.doubleValue())) {
                numbers.add(decimal(number));
            } else if (constant instanceof String text && text.length() <= CHARS_MAX) {
                strings.add(text);
            }
        });
        return new ReferenceConstants(List.copyOf(numbers), List.copyOf(strings));
    }

    static Stream<AbstractInsnNode> instructions(Collection<byte[]> classFiles) {
        return classFiles.stream()
                .flatMap(bytes -> ClassFiles.parse(bytes).methods.stream())
                .flatMap(method -> Stream.of(method.instructions.toArray()));
    }

    private static Stream<?> constantsIn(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof LdcInsnNode load) {
            boolean isMessage = load.getNext() instanceof MethodInsnNode call && call.owner.endsWith("Exception");
            return isMessage ? Stream.empty() : Stream.of(load.cst);
        } else if (instruction instanceof IntInsnNode push && opcode != Opcodes.NEWARRAY) {
            return Stream.of(push.operand);
        } else if (instruction instanceof LookupSwitchInsnNode cases) {
            return cases.keys.stream();
        } else if (instruction instanceof TableSwitchInsnNode cases) {
            return IntStream.rangeClosed(cases.min, cases.max).boxed();
        }
        return opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5
                ? Stream.of(opcode - Opcodes.ICONST_0)
                : Stream.empty();
    }

    /** The shortest decimal for a finite number. {@code Double.toString} has other digits in other JDKs. */
    static BigDecimal decimal(Number number) {
        if (!(number instanceof Double || number instanceof Float)) {
            return new BigDecimal(number.toString());
        }
        BigDecimal exact = new BigDecimal(number.doubleValue());
        return IntStream.iterate(1, digits -> digits + 1)
                .mapToObj(digits -> exact.round(new MathContext(digits)))
                .filter(near -> number instanceof Float
                        ? near.floatValue() == number.floatValue()
                        : near.doubleValue() == number.doubleValue())
                .findFirst()
                .orElseThrow();
    }

    /** The value of a term that is a finite number. */
    static Optional<BigDecimal> numberOf(Term term) {
        return LiteralTerms.value(term)
                .filter(value -> value instanceof Number number && Double.isFinite(number.doubleValue()))
                .map(value -> decimal((Number) value));
    }

    /** The printable characters that the code may compare with. A class file stores a {@code char} as a number. */
    Stream<String> characters() {
        Stream<String> ofNumbers = numbers.stream()
                .map(BigDecimal::intValue)
                .filter(code -> code >= ' ' && code <= '~')
                .map(Character::toString);
        return Stream.concat(ofNumbers, strings.stream().flatMap(text -> StringTokens.characters(text).stream()));
    }
}
