package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.compiler.CompilerMessages;
import gossipkit.grading.core.lab.Lab;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.objectweb.asm.tree.ClassNode;

/** Rewrites javac's error in a test or given file as a sentence that says what the submission lacks. */
final class MissingCodeExplainer {

    private static final Pattern NO_SYMBOL = Pattern.compile(
            "cannot find symbol\\s+symbol:\\s+(?<kind>\\w+) "
                    + "(<.*>)?(?<name>[^\\s(]+)(?<parameters>\\(.*\\))?(\\s+location: (variable \\S+ of type|\\w+) (?<owner>[^\\s<]+))?");
    private static final Pattern NOT_APPLICABLE = Pattern.compile(
            "(?<kind>method|constructor) (?<name>\\S+) in \\w+ (?<owner>[^\\s<]+).* cannot be applied to given types;"
                    + "\\s+required:\\s+(?<declared>.*)\\s+found:\\s+(?<passed>.*)");
    private static final Pattern NO_ACCESS = Pattern.compile(
            "(?<member>\\S+) (has|is) (?<access>private|protected|not public)( access)? in (?<owner>\\w+)");
    private static final Pattern PACKAGE = Pattern.compile("\\b([a-z]\\w*\\.)+(?=[A-Z])");

    private final Lab lab;
    private final Map<String, ClassNode> classes = new TreeMap<>();

    /** @param classFiles the submission's classes, which are searched for misspelt names */
    MissingCodeExplainer(Lab lab, Collection<byte[]> classFiles) {
        this.lab = lab;
        classFiles.stream()
                .map(ClassFiles::parse)
                .forEach(type -> classes.put(type.name.replaceFirst(".*[/$]", ""), type));
    }

    /** @param caller names the code that has the error, such as {@code the test} */
    String explain(CompilerMessages.Located error, String caller) {
        String message = PACKAGE.matcher(error.message()).replaceAll("").replace("<nulltype>", "null");
        Matcher call = NOT_APPLICABLE.matcher(message);
        Matcher access = NO_ACCESS.matcher(message);
        if (access.lookingAt()) {
            return access.group("member") + " is " + access.group("access") + " in " + access.group("owner") + ", so "
                    + caller + " cannot use it";
        } else if (call.lookingAt() && !isLearnerType(call.group("owner"))) {
            return caller + " cannot call " + call.group("name")
                    + "(...) with the types that your code declares: compare your return types with the starter's";
        } else if (call.lookingAt()) {
            return "the %s %s takes (%s), but %s passes (%s)"
                    .formatted(
                            call.group("kind"),
                            call.group("name"),
                            call.group("declared"),
                            caller,
                            call.group("passed"))
                    .replace("(no arguments)", "no arguments");
        }
        Matcher symbol = NO_SYMBOL.matcher(message);
        Optional<String> missing = symbol.lookingAt()
                ? missingSymbol(symbol, error)
                : error.unknownName().flatMap(this::missingClass);
        return missing.orElse(caller + " does not compile with your code: "
                + PACKAGE.matcher(error.text()).replaceAll(""));
    }

    private Optional<String> missingSymbol(Matcher symbol, CompilerMessages.Located error) {
        String name = symbol.group("name");
        String owner = ClassFiles.simpleName(Objects.toString(symbol.group("owner"), ""));
        String parameters = symbol.group("parameters");
        if (!isLearnerType(owner)) {
            // An unknown name without a dot before it is one that the submission should have declared.
            boolean isUndeclared = !error.source().getCharContent(true).startsWith(".", error.position())
                    && classes.values().stream()
                            .flatMap(MissingCodeExplainer::namesIn)
                            .noneMatch(name::equals);
            return missingClass(name)
                    .or(() -> Optional.of("your code does not declare " + name
                                    + typoHint(name, classes.values().stream().flatMap(MissingCodeExplainer::namesIn)))
                            .filter(sentence -> isUndeclared));
        }
        Stream<String> members = Stream.ofNullable(classes.get(owner)).flatMap(MissingCodeExplainer::namesIn);
        if (parameters != null) {
            return Optional.of(owner + " has no method " + name + parameters + typoHint(name, members));
        }
        return Optional.of(owner + " does not declare " + name + typoHint(name, members));
    }

    private static Stream<String> namesIn(ClassNode type) {
        return Stream.of(
                        type.methods.stream().map(method -> method.name),
                        type.fields.stream().map(field -> field.name),
                        type.innerClasses.stream().map(inner -> inner.innerName))
                .flatMap(names -> names)
                .filter(Objects::nonNull);
    }

    private boolean isLearnerType(String simpleName) {
        return classes.containsKey(simpleName) || isRequired(simpleName);
    }

    private boolean isRequired(String simpleName) {
        return lab.project().outline().required().stream()
                .map(ClassFiles::simpleName)
                .anyMatch(simpleName::equals);
    }

    private Optional<String> missingClass(String name) {
        return Optional.of(name)
                .filter(type -> isRequired(type) && !classes.containsKey(type))
                .map(type -> "your code has no class " + name + typoHint(name, classes.keySet().stream()));
    }

    /** Suggests a declared name that may be a typo of {@code wanted}. A name that the tests use is no typo. */
    private String typoHint(String wanted, Stream<String> declared) {
        Set<String> used = new HashSet<>();
        lab.project().tests(false).values().forEach(text -> used.addAll(JavaLexer.tokens(text)));
        List<String> unusedNames = declared.filter(
                        name -> SourceVersion.isIdentifier(name) && !used.contains(name) && !name.equals(wanted))
                .toList();
        return NearestNames.typoOf(wanted, unusedNames)
                .map(near -> ". It has " + near + ": should that be " + wanted + "?")
                .orElse("");
    }
}
