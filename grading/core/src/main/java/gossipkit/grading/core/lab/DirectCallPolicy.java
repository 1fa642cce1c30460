package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.tests.Check;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.ArbitrarySupplier;
import net.jqwik.api.ForAll;
import org.apache.commons.lang3.ClassUtils;

/**
 * Decides whether the kit may rerun a property with given arguments by calling its method, without jqwik. The kit needs
 * such calls to shrink failing histories. They are allowed only where jqwik does nothing but choose the arguments.
 */
final class DirectCallPolicy {

    /**
     * Finds uses of jqwik features that need its engine. A class file stores a name after its length, so
     * {@code \x06sample} matches exactly the name {@code sample}.
     */
    private static final Pattern NEEDS_ENGINE = Pattern.compile(
            "net/jqwik/api/(lifecycle|statistics|footnotes|domains|sessions|state|stateful)/|\\x06sample|\\x0csampleStream");

    private static final Map<Method, Boolean> ALLOWED = new ConcurrentHashMap<>();
    private static final Map<Scan, Boolean> SCANS = new ConcurrentHashMap<>();

    /**
     * A search of class files for {@link #NEEDS_ENGINE}.
     *
     * @param withHarness whether to search the code that the class uses too. Built-in checks skip that to save time,
     *     since their harness is known to need no engine.
     */
    private record Scan(Class<?> checks, boolean withHarness) {

        boolean needsEngine() {
            Collection<byte[]> files = withHarness
                    ? CheckDependencies.usedBy(List.of(checks.getName()), checks)
                            .values()
                    : List.of(ClassFiles.read(checks.getClassLoader(), checks.getName()));
            return files.stream()
                    .map(file -> new String(file, StandardCharsets.ISO_8859_1))
                    .anyMatch(text -> text.contains("net/jqwik/")
                            && NEEDS_ENGINE.matcher(text).find());
        }
    }

    private DirectCallPolicy() {}

    static boolean allowsDirectCalls(CheckInfo check) {
        return check.method().getDeclaringClass() == check.type()
                && ALLOWED.computeIfAbsent(check.method(), property -> decide(property, check.isBuiltIn()));
    }

    private static boolean decide(Method property, boolean builtIn) {
        Class<?> checks = property.getDeclaringClass();
        boolean fitsToken = builtIn && property.getAnnotation(Check.class).direct()
                || Stream.of(property.getParameters()).allMatch(DirectCallPolicy::fitsReplayToken);
        boolean needsOuterInstance = checks.isMemberClass() && !Modifier.isStatic(checks.getModifiers());
        return fitsToken
                && !needsOuterInstance
                && isStateless(checks)
                && (builtIn || !mayHoldSubject(checks))
                && !SCANS.computeIfAbsent(new Scan(checks, !builtIn), Scan::needsEngine);
    }

    /** jqwik keeps one instance for all tries and then closes it. A direct call of one try cannot reproduce that. */
    private static boolean isStateless(Class<?> checks) {
        return !AutoCloseable.class.isAssignableFrom(checks)
                && Stream.<Class<?>>iterate(checks, type -> type != null, Class::getSuperclass)
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .allMatch(field ->
                                Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()));
    }

    /** Whether a field could keep an object of the tested class, or a harness around one, from one try to the next. */
    private static boolean mayHoldSubject(Class<?> checks) {
        return Stream.of(checks.getDeclaredFields())
                .map(Field::getType)
                .anyMatch(type -> type.getName().startsWith("gossipkit.") && !type.isRecord() && !type.isEnum());
    }

    /**
     * Whether a replay token can hold that argument: a history, or a scalar from jqwik's default generators. Any other
     * generator may call the tested class, and a token would not repeat those calls.
     */
    private static boolean fitsReplayToken(Parameter parameter) {
        ForAll source = parameter.getAnnotation(ForAll.class);
        if (source == null) {
            return false;
        }
        boolean isDefault = source.value().isEmpty() && source.supplier() == ArbitrarySupplier.NONE.class;
        return isDefault && isScalar(parameter.getType()) || isHistory(parameter);
    }

    /** Whether the parameter is a history: a list of plain data of a type that the checks declare. */
    private static boolean isHistory(Parameter parameter) {
        Type type = parameter.getParameterizedType();
        String ownPackage =
                parameter.getDeclaringExecutable().getDeclaringClass().getPackageName() + ".";
        return isList(type)
                && Stream.of("gossipkit.tests.", ownPackage)
                        .anyMatch(partsOf(type).get(0).getTypeName()::startsWith)
                && GraphSearch.from(List.of(type), DirectCallPolicy::partsOf).stream()
                        .allMatch(DirectCallPolicy::isData);
    }

    private static List<Type> partsOf(Type type) {
        if (type instanceof ParameterizedType generic) {
            return List.of(generic.getActualTypeArguments());
        }
        if (type instanceof Class<?> record && record.isRecord()) {
            return Stream.of(record.getRecordComponents())
                    .map(RecordComponent::getGenericType)
                    .toList();
        }
        return isSealedInterface(type) ? List.of(((Class<?>) type).getPermittedSubclasses()) : List.of();
    }

    /** Whether {@code SampleJson} can restore that type. The caller checks its elements, components and subtypes. */
    private static boolean isData(Type type) {
        if (isSealedInterface(type)) {
            return partsOf(type).stream().allMatch(kind -> ((Class<?>) kind).isRecord() || isSealedInterface(kind));
        }
        return isList(type) || type instanceof Class<?> raw && (raw.isRecord() || isScalar(raw));
    }

    private static boolean isSealedInterface(Type type) {
        return type instanceof Class<?> raw && raw.isInterface() && raw.isSealed();
    }

    private static boolean isList(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() == List.class;
    }

    private static boolean isScalar(Class<?> type) {
        return ClassUtils.isPrimitiveOrWrapper(type) || type == String.class || type.isEnum();
    }
}
