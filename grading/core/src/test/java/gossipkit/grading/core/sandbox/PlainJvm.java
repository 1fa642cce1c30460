package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.LocalObject;

/** Loads a subject without any of the kit's rewriting, to show what its code does in a real JVM. */
final class PlainJvm extends ClassLoader {

    private final CompiledSubject subject;

    private PlainJvm(CompiledSubject subject) {
        super(PlainJvm.class.getClassLoader());
        this.subject = subject;
    }

    static LoadedSubject load(CompiledSubject subject) throws ClassNotFoundException {
        Class<?> type =
                new PlainJvm(subject).loadClass(subject.className(subject.lab().exercise()));
        return new LoadedSubject(
                subject.name(),
                subject.lab(),
                arguments -> new LocalObject(type.getConstructors()[0].newInstance(arguments)));
    }

    /** The subject's classes come first: the starter on the class path has the same names. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] bytes = subject.classes().get(name);
        if (bytes == null) {
            return super.loadClass(name, resolve);
        }
        Class<?> known = findLoadedClass(name);
        return known != null ? known : defineClass(name, bytes, 0, bytes.length);
    }
}
