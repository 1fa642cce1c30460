package gossipkit.grading.endtoend.subjects;

import gossipkit.grading.core.submission.CompiledSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/** The mutants that PIT's default mutators make of a subject. */
public final class PitMutants {

    private PitMutants() {}

    /** Each is named like {@code the-reference/Probe:12/Math-7}: subject, class, line, mutator and instruction. */
    public static List<CompiledSubject> of(CompiledSubject subject) {
        ClassByteArraySource others = ClassloaderByteArraySource.fromContext();
        Mutater pit = new GregorMutater(
                name -> Optional.ofNullable(subject.classes().get(name.replace('/', '.')))
                        .or(() -> others.getBytes(name)),
                method -> true,
                Mutator.newDefaults());
        List<CompiledSubject> mutants = new ArrayList<>();
        for (String name : subject.classes().keySet()) {
            for (MutationDetails mutation : pit.findMutations(ClassName.fromString(name))) {
                SortedMap<String, byte[]> classes = new TreeMap<>(subject.classes());
                classes.put(name, pit.getMutation(mutation.getId()).getBytes());
                mutants.add(
                        new CompiledSubject(title(subject, mutation), subject.lab(), subject.packageName(), classes));
            }
        }
        return mutants;
    }

    private static String title(CompiledSubject subject, MutationDetails mutation) {
        String place = mutation.getClassName().getNameWithoutPackage() + ":" + mutation.getLineNumber();
        String mutator = mutation.getMutator().replaceAll(".*\\.|Mutator", "");
        return subject.name().replace(' ', '-') + "/" + place + "/" + mutator + "-" + mutation.getFirstIndex();
    }
}
