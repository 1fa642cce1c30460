package gossipkit.tests.purity;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types that may be used, as the lists beside this class have them. */
final class AllowedTypes {

    /** The allowed types in which one run of a test could leave something for the next. */
    static final AllowedTypes STATEFUL = new AllowedTypes(Stream.empty(), "stateful-types.txt");

    private final Pattern allowed;
    private final Set<Module> withExceptions;
    private final Map<String, Boolean> answers = new HashMap<>();

    private AllowedTypes(Stream<String> names, String... lists) {
        this(
                Pattern.compile(Stream.concat(
                                names.map(AllowedTypes::pattern),
                                Stream.of(lists).map(AllowedTypes::read))
                        .collect(Collectors.joining("|"))),
                Set.of(Object.class.getModule()));
    }

    private AllowedTypes(Pattern allowed, Set<Module> withExceptions) {
        this.allowed = allowed;
        this.withExceptions = withExceptions;
    }

    /**
     * In an implementation that speaks of what is in that package.
     *
     * @param more the names of further types
     */
    static AllowedTypes inProtocols(String vocabulary, String... more) {
        return new AllowedTypes(
                Stream.concat(Stream.of(vocabulary + ".*"), Stream.of(more)),
                "allowed-types.txt",
                "allowed-in-protocols.txt");
    }

    /**
     * In tests of such implementations.
     *
     * @param more the names of further types
     */
    static AllowedTypes inTests(String vocabulary, List<String> more) {
        return new AllowedTypes(
                Stream.concat(Stream.of(vocabulary + ".*"), more.stream()),
                "allowed-types.txt",
                "allowed-in-protocols.txt",
                "allowed-in-tests.txt");
    }

    /** These types, and those of one more list. */
    AllowedTypes and(String list) {
        return new AllowedTypes(Pattern.compile(allowed.pattern() + "|" + read(list)), withExceptions);
    }

    /** These types, and the exceptions of the whole JDK, not only those of java.base. */
    AllowedTypes andAllExceptions() {
        return new AllowedTypes(allowed, ModuleLayer.boot().modules());
    }

    /** @param name a binary name, without array brackets */
    boolean allows(String name) {
        return answers.computeIfAbsent(name, unknown -> isListed(name) || isException(name));
    }

    boolean isListed(String name) {
        int nested = name.indexOf('$');
        String outermost = nested < 0 ? name : name.substring(0, nested);
        // A facade of jqwik leads into its engine, and a subclass could replace it for all later runs.
        return allowed.matcher(outermost).matches() && !(name.startsWith("net.jqwik.") && name.endsWith("Facade"));
    }

    private boolean isException(String name) {
        String inPackage = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        return withExceptions.stream()
                .filter(module -> module.isExported(inPackage))
                .map(module -> Class.forName(module, name))
                .anyMatch(type -> type != null && Throwable.class.isAssignableFrom(type));
    }

    private static String read(String list) {
        try (InputStream in = AllowedTypes.class.getResourceAsStream(list)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> pattern(line.strip()))
                    .collect(Collectors.joining("|"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String pattern(String names) {
        return names.replace(".", "\\.").replace("*", "[^.]*");
    }
}
