package gossipkit.grading.core.suspects;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.Coverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A copy of a subject with probes: inserted calls that record in {@link Coverage} which code a run executes.
 *
 * @param places the line of each probe, by its number
 * @param methods the method of each of these lines, such as {@code Memory.add()}
 */
public record ProbedSubject(CompiledSubject subject, List<Place> places, Map<Place, String> methods) {

    /**
     * @param files the names of the subject's source files; classes from anywhere else get no probes
     * @return empty if the subject is too large for probes
     */
    public static Optional<ProbedSubject> in(CompiledSubject compiled, Set<String> files) {
        List<Place> places = new ArrayList<>();
        Map<Place, String> methods = new HashMap<>();
        try {
            CompiledSubject probed = compiled.rewritten(type -> insert(type, compiled, files, places, methods));
            return places.size() > Coverage.PROBES_MAX
                    ? Optional.empty()
                    : Optional.of(new ProbedSubject(probed, List.copyOf(places), methods));
        } catch (MethodTooLargeException | ClassTooLargeException tooLarge) {
            return Optional.empty();
        }
    }

    private static void insert(
            ClassNode type,
            CompiledSubject subject,
            Set<String> files,
            List<Place> places,
            Map<Place, String> methods) {
        String folder = type.name.substring(0, type.name.lastIndexOf('/') + 1);
        String file = subject.fileOf(type.name.replace('/', '.'));
        if (!files.contains(file) || places.size() > Coverage.PROBES_MAX) {
            return;
        }
        for (MethodNode method : type.methods) {
            String name = name(type.name.substring(folder.length()), method.name);
            new MethodProbes(method.instructions, (line, count) -> {
                        methods.putIfAbsent(new Place(file, line), name);
                        places.addAll(Collections.nCopies(count, new Place(file, line)));
                        return places.size() - count;
                    })
                    .insert();
        }
    }

    /** A method as its author knows it: {@code A$1} is {@code A}, and {@code lambda$add$0} is {@code add}. */
    static String name(String binaryClass, String method) {
        String type = binaryClass.replaceAll("\\$\\d+(?=\\$|$)", "").replaceAll("\\$\\d*", ".");
        String written = method.replaceFirst("^lambda\\$([^$]+)\\$.*", "$1");
        return switch (written) {
            case "<init>", "new" -> "the constructor or fields of " + type;
            case "<clinit>", "static" -> "the static fields of " + type;
            default -> type + "." + written + "()";
        };
    }
}
