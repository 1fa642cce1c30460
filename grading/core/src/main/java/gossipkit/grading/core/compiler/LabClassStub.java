package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates a stub of a lab's class that only has to compile. It takes the reference's place, also in a handout. */
public final class LabClassStub {

    private LabClassStub() {}

    /** A subject that every working compiler accepts. */
    public static SubjectSources subject(Lab lab) {
        return new SubjectSources(
                "stand-in",
                lab,
                new TreeMap<>(Map.of(lab.exercise().file(), LabKind.of(lab).standIn())));
    }

    /** The grader error for a subject when even the stub does not compile, so that the subject is not to blame. */
    public static Ungradable failed(SubjectSources subject, String problem) {
        return new Ungradable(
                Verdict.GRADER_ERROR,
                subject.name(),
                "javac fails on a correct solution too ("
                        + problem.lines().findFirst().orElse("")
                        + "): check the JDK, the free memory and the kit's files");
    }

    static String source(Lab lab) {
        Part part = lab.exercise();

        String methods = Stream.of(part.type().getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(method -> "public " + name(method.getGenericReturnType()) + " " + method.getName()
                        + parameters(method.getGenericParameterTypes()) + " { throw null; }\n")
                .collect(Collectors.joining());
        return "package " + SubjectPackage.ofLearners(lab) + ";\npublic final class " + part.className()
                + " implements " + name(part.type()) + " {\npublic " + part.className()
                + parameters(part.constructor().toArray(Class<?>[]::new)) + " {}\n" + methods + "}\n";
    }

    private static String parameters(Type[] types) {
        return IntStream.range(0, types.length)
                .mapToObj(i -> name(types[i]) + " p" + i)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(Type type) {
        return type.getTypeName().replace('$', '.');
    }
}
