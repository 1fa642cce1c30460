package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.sequence.OutputLeniency;
import gossipkit.grading.remote.sequence.Term;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * How the lab's own tests are written. Suggested tests follow these conventions, and are no stricter.
 *
 * @param words all names in the sources of the tests
 * @param tolerance the largest tolerance that a test allows for a floating-point result, or 0
 * @param fields the fields of the reference that the tests read
 * @param ignored the differences in standard output that the tests ignore
 */
record TestConventions(
        JunitVersion junit, Set<String> words, double tolerance, List<Term> fields, List<OutputLeniency> ignored) {

    private static final Pattern TAKES_TOLERANCE = Pattern.compile(
            "assert(Array)?Equals\\(.*(DDD|FFF|\\[DD|\\[FF)\\).*|(offset|within|withPrecision|isWithin|closeTo)\\(.*");
    private static final Pattern IGNORES_ORDER = Pattern.compile(".*InAnyOrder.*|hasSameElementsAs|containsOnly");

    /** Reads the conventions from the bytecode and sources of all tests. Each {@code true} includes hidden tests. */
    static TestConventions of(CheckCatalogue checks, CompiledSubject reference) {
        double tolerance = 0;
        double lastFraction = 0;
        Set<Term> fields = new LinkedHashSet<>();
        for (AbstractInsnNode next : ReferenceConstants.instructions(
                        new TreeMap<>(reference.checks().of(true).files()).values())
                .toList()) {
            if (next instanceof LdcInsnNode load && load.cst instanceof Number number) {
                lastFraction = Math.abs(number.doubleValue()) < 1
                        ? ReferenceConstants.decimal(number).doubleValue()
                        : 0;
            } else if (next instanceof MethodInsnNode call
                    && TAKES_TOLERANCE.matcher(call.name + call.desc).matches()) {
                tolerance = Math.max(tolerance, lastFraction);
            } else if (next instanceof FieldInsnNode field && next.getOpcode() == Opcodes.GETFIELD) {
                fields.add(Term.of(Term.Kind.FIELD, field.owner.replace('/', '.'))
                        .withText(field.name + "()" + field.desc));
            }
            // The tolerance is the last argument. Only boxing and step counting come between it and the call.
            if (!(next instanceof LdcInsnNode || next.getOpcode() == Opcodes.INVOKESTATIC || next.getOpcode() < 0)) {
                lastFraction = 0;
            }
        }
        fields.removeIf(field -> !reference.classes().containsKey(field.type()));
        return new TestConventions(
                JunitVersion.of(checks),
                JavaLexer.words(checks.lab().project().tests(true).values()),
                tolerance,
                List.copyOf(fields),
                IgnoredOutput.in(checks.lab().project().tests(true).values()));
    }

    boolean anyTestIgnoresOrder() {
        return words.stream().anyMatch(IGNORES_ORDER.asMatchPredicate());
    }
}
