package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.NoRoomError;
import gossipkit.grading.remote.host.SubmissionLoader;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Loads a compiled subject, without running any of it, and checks that its class can be used. */
public final class SubjectClass {

    /** The kit rewrites a class when it is loaded. A larger one may then not fit, which must not fail a check. */
    private static final int SURELY_FITS_BYTES = 10_000;

    private final CompiledSubject subject;
    private final Part part;
    private final String name;

    /** @param part which of its classes */
    public SubjectClass(CompiledSubject subject, Part part) {
        this.subject = subject;
        this.part = part;
        this.name = subject.className(part);
    }

    /**
     * Loads the subject in a class loader of its own.
     *
     * @throws Ungradable if there is no such class, or it is not public and concrete, does not implement the
     *     interface of the lab, or lacks the constructor
     */
    public Instances load() throws Ungradable {

        Class<?> type = find();
        require(Modifier.isPublic(type.getModifiers()), type + " is not public");
        require(!type.isInterface(), type + " must be a class");
        require(!Modifier.isAbstract(type.getModifiers()), type + " is abstract: no object can be made of it");
        require(
                part.type().isAssignableFrom(type),
                type + " does not implement " + part.type().getName());

        try {
            return new SubjectConstructor(constructor(type));
        } catch (IllegalAccessException e) {
            throw notFound(type + " cannot be used: " + e.getMessage());
        }
    }

    private Class<?> find() throws Ungradable {
        require(subject.classes().containsKey(name), part.file() + " declares no class " + part.className());
        try {
            SubmissionLoader loader = new SubmissionLoader(subject.classes(), part.type());
            for (String helper : subject.classes().keySet()) {
                if (subject.classes().get(helper).length > SURELY_FITS_BYTES) {
                    Class.forName(helper, false, loader);
                }
            }
            return Class.forName(name, false, loader);
        } catch (NoRoomError e) {
            throw new Ungradable(Verdict.GRADER_ERROR, subject.name(), e.getMessage());
        } catch (ClassNotFoundException | LinkageError e) {
            throw notFound("class " + name + " cannot be loaded: " + e);
        }
    }

    private Constructor<?> constructor(Class<?> type) throws Ungradable {
        Class<?>[] parameters = part.constructor().toArray(Class<?>[]::new);
        try {
            return type.getConstructor(parameters);
        } catch (NoSuchMethodException e) {
            throw notFound("missing the constructor public " + signature(parameters) + "; found " + found(type));
        }
    }

    private String found(Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .map(constructor -> (Modifier.toString(constructor.getModifiers()) + " "
                                + signature(constructor.getParameterTypes()))
                        .strip())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private String signature(Class<?>[] parameters) {
        return Arrays.stream(parameters)
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", part.className() + "(", ")"));
    }

    private void require(boolean holds, String otherwise) throws Ungradable {
        if (!holds) {
            throw notFound(otherwise);
        }
    }

    private Ungradable notFound(String reason) {
        return new Ungradable(Verdict.NOT_FOUND, subject.name(), reason);
    }
}
