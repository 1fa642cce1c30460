package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.sequence.MemberLookup;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.testrunner.TestLoader;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the classes of the reference and the given files for suggested tests. None of their code runs here. */
final class ReferenceTypes {

    private final CompiledSubject reference;
    private final ProjectOutline outline;
    private final MemberLookup members;

    ReferenceTypes(CompiledSubject reference) {
        this.reference = reference;
        this.outline = reference.lab().project().outline();
        this.members = new MemberLookup(
                new TestLoader(Map.of(), new LinkedSubject(reference, Optional.empty()).classes(), Optional.empty()));
    }

    /** The class with that binary name; empty if it is a class of the tests. */
    Optional<Class<?>> find(String name) {
        try {
            return Optional.of(members.type(name));
        } catch (ClassNotFoundException ofTests) {
            return Optional.empty();
        }
    }

    Class<?> get(String name) {
        return find(name).orElseThrow();
    }

    /** The overloads that a call could resolve to, the called one first. Empty for a field. */
    List<Executable> overloads(Term call) {
        return call.kind() == Term.Kind.FIELD
                ? List.of()
                : find(call.type()).map(owner -> members.overloads(owner, call)).orElse(List.of());
    }

    /** The classes that learners write or get. */
    Stream<Class<?>> all() {
        return reference.classes().keySet().stream().<Class<?>>map(this::get).filter(this::isNameable);
    }

    boolean isGiven(Class<?> type) {
        return outline.given().contains(ClassFiles.topLevel(type.getName()));
    }

    /** Whether a test may name the class: every correct submission has it, or it is a public library class. */
    boolean isNameable(Class<?> type) {
        return reference.classes().containsKey(type.getName())
                ? outline.types().contains(ClassFiles.topLevel(type.getName()))
                        && type.getCanonicalName() != null
                        && !Modifier.isPrivate(type.getModifiers())
                : Modifier.isPublic(type.getModifiers());
    }

    /** The package in which a test can make that call. */
    String packageFor(Term call) {
        return reference.classes().containsKey(call.type())
                ? ClassFiles.packageName(call.type())
                : outline.mainPackage();
    }
}
