package gossipkit.grading.importer;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import gossipkit.grading.core.compiler.DocComment;
import gossipkit.grading.core.imported.SolutionMarkers;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Generates a starter file from a reference file. It keeps the declarations that other classes need and their Javadoc,
 * drops private members, and replaces method bodies with a TODO.
 */
final class SourceSkeleton {
    private static final int INDENT = 4;

    private final JavaText source;
    private final Set<String> needed;
    private final List<SolutionMarkers.Region> marked;
    private final Set<String> names = new HashSet<>();
    private ToIntFunction<String> taskOf = name -> 1;

    /** {@code needed} has the names that other classes use, and {@code marked} the parts marked as the solution. */
    SourceSkeleton(JavaText source, Set<String> needed, List<SolutionMarkers.Region> marked) {
        this.marked = marked;
        this.source = source;
        this.needed = needed;
    }

    /** The names of the types that the skeleton uses, and of the methods that a subclass must implement. */
    Set<String> names() {
        ExerciseSource.wordsIn(file()).stream()
                .filter(word -> Character.isUpperCase(word.charAt(0)))
                .forEach(names::add);
        return names;
    }

    /** Returns the text of the starter file. {@code taskOfMember} gives the task number for a member's TODO. */
    String starter(ToIntFunction<String> taskOfMember) {
        taskOf = taskOfMember;
        return file();
    }

    private String file() {
        String types = source.types().stream()
                .filter(type -> source.types().size() == 1
                        || type.getModifiers().getFlags().contains(Modifier.PUBLIC)
                        || needed.contains(type.getSimpleName().toString()))
                .map(type -> source.isCompact() ? compact(type) : javadoc(type) + type(type) + "\n")
                .collect(Collectors.joining("\n"));
        Set<String> words = ExerciseSource.wordsIn(types);
        String imports = source.unit().getImports().stream()
                .filter(one -> isNeeded(one, words))
                .map(one -> source.textOf(one) + "\n")
                .collect(Collectors.joining());
        return (source.unit().getPackage() == null
                        ? ""
                        : "package " + source.unit().getPackageName() + ";\n\n")
                + (imports.isEmpty() ? "" : imports + "\n")
                + types;
    }

    private static boolean isNeeded(ImportTree one, Set<String> words) {
        String last = one.getQualifiedIdentifier().toString().replaceFirst(".*\\.", "");
        return one.isModule() || (last.equals("*") ? !one.isStatic() : words.contains(last));
    }

    private String javadoc(Tree declaration) {
        return DocComment.before(source.text(), source.start(declaration))
                .filter(comment -> !isMarked(comment.start(), comment.end()))
                .map(DocComment::unindented)
                .orElse("");
    }

    private boolean isMarked(int start, int end) {
        return marked.stream().anyMatch(region -> region.start() < end && start < region.end());
    }

    private String compact(ClassTree type) {
        return String.join("\n\n", members(type)) + "\n";
    }

    private String type(ClassTree type) {
        return header(type) + "{\n"
                + members(type).stream()
                        .map(member -> "\n" + member.indent(INDENT).replaceAll("(?m)^ +$", ""))
                        .collect(Collectors.joining())
                + "}";
    }

    private List<String> members(ClassTree type) {
        List<String> members = new ArrayList<>();
        if (type.getKind() == Tree.Kind.ENUM) {
            members.add(source.symbolOf(type).getEnclosedElements().stream()
                    .filter(one -> one.getKind() == ElementKind.ENUM_CONSTANT)
                    .map(one -> javadoc(source.trees().getTree(one)) + one.getSimpleName())
                    .collect(Collectors.joining(",\n", "", ";")));
        }
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method
                    && source.isWritten(method)
                    && (keepsMethod(method, type) || startsCompactFile(method, type))) {
                members.add(javadoc(method) + method(method, type));
            } else if (member instanceof VariableTree field && keepsField(source.symbolOf(field))) {
                members.add(javadoc(field) + field(field, type));
            } else if (member instanceof ClassTree nested
                    && needed.contains(nested.getSimpleName().toString())) {
                members.add(javadoc(nested) + type(nested));
            }
        }
        return members;
    }

    /** Returns the declaration up to the first brace that is not in the arguments of an annotation. */
    private String header(ClassTree type) {
        String code = source.code(source.start(type), source.end(type));
        int end = 0;
        for (int depth = 0; depth > 0 || code.charAt(end) != '{'; end++) {
            // Adds 1 at an opening parenthesis, and subtracts 1 at a closing one.
            depth += Boolean.compare(code.charAt(end) == '(', code.charAt(end) == ')');
        }
        if (code.substring(0, end).contains("sealed ")) {
            ((TypeElement) source.symbolOf(type))
                    .getPermittedSubclasses()
                    .forEach(one -> names.addAll(ExerciseSource.wordsIn(one.toString())));
        }
        return unindented(code.substring(0, end)) + " ";
    }

    private static String unindented(String code) {
        return code.strip().replaceAll("(?m)^\\s+", "").replaceAll("([,(])\\s*\n", "$1\n        ");
    }

    private boolean keepsField(Element field) {
        return field.getKind() == ElementKind.FIELD
                && !field.getModifiers().contains(Modifier.PRIVATE)
                && needed.contains(field.getSimpleName().toString());
    }

    private boolean keepsMethod(MethodTree method, ClassTree owner) {
        if (method.getReturnType() == null) {
            return owner.getKind() != Tree.Kind.ENUM
                    && (!isPrivate(method) || constructors(owner).allMatch(SourceSkeleton::isPrivate));
        }
        Set<Modifier> modifiers = source.symbolOf(method).getModifiers();
        boolean mayOverride = !modifiers.contains(Modifier.STATIC)
                && (owner.getExtendsClause() != null
                        || !owner.getImplementsClause().isEmpty());
        if (ExerciseSource.isIn(marked, source.start(method)) && !mayOverride) {
            return !isPrivate(method) && needed.contains(method.getName().toString());
        }
        return modifiers.contains(Modifier.PUBLIC)
                || modifiers.contains(Modifier.PROTECTED)
                || modifiers.contains(Modifier.ABSTRACT)
                || !isPrivate(method) && needed.contains(method.getName().toString());
    }

    /** A compact source file does not compile without its main method. */
    private boolean startsCompactFile(MethodTree method, ClassTree owner) {
        boolean isMain = method.getName().contentEquals("main") && !isPrivate(method);
        return isMain && source.isCompact() && source.types().contains(owner);
    }

    private static boolean isPrivate(MethodTree method) {
        return method.getModifiers().getFlags().contains(Modifier.PRIVATE);
    }

    private static Stream<MethodTree> constructors(ClassTree type) {
        return type.getMembers().stream()
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .filter(method -> method.getReturnType() == null);
    }

    private String method(MethodTree method, ClassTree owner) {
        boolean isConstructor = method.getReturnType() == null;
        String name = (isConstructor ? owner.getSimpleName() : method.getName()).toString();
        String header = unindented(source.code(
                source.start(method),
                method.getBody() == null ? source.end(method) - 1 : source.start(method.getBody())));
        names.add(name);
        if (method.getBody() == null && owner.getKind() != Tree.Kind.ENUM) {
            return header + ";";
        }
        String todo = StarterTodo.markOf(String.valueOf(taskOf.applyAsInt(name))) + ": ";
        String body = (isConstructor ? constructorCall(method, owner) : "") + "// " + todo
                + "replace the next line.\nthrow new UnsupportedOperationException(\"" + todo + name + "\");";
        return header.replaceAll("\\b(abstract|synchronized)\\s+", "") + " {\n" + body.indent(INDENT) + "}";
    }

    /** The super or this call that a constructor needs, with dummy arguments, since the real ones are solution code. */
    private String constructorCall(MethodTree constructor, ClassTree owner) {
        boolean inRecord = owner.getKind() == Tree.Kind.RECORD;
        String keyword = inRecord ? "this" : "super";
        return Stream.concat(Stream.of(constructor), inRecord ? Stream.empty() : constructors(owner))
                .flatMap(one -> one.getBody().getStatements().stream())
                .flatMap(statement -> statement instanceof ExpressionStatementTree line
                                && line.getExpression() instanceof MethodInvocationTree call
                        ? Stream.of(call.getMethodSelect())
                        : Stream.empty())
                .filter(target -> target.toString().equals(keyword))
                .findFirst()
                .map(target -> ((ExecutableType)
                                source.trees().getTypeMirror(source.trees().getPath(source.unit(), target)))
                        .getParameterTypes())
                .filter(parameters -> inRecord || !parameters.isEmpty())
                .map(parameters -> parameters.stream()
                        .map(type ->
                                "(" + type.toString().replace("...", "[]").replaceAll("java\\.lang\\.(?=[A-Z])", "")
                                        + ") " + defaultValue(type))
                        .collect(Collectors.joining(", ", keyword + "(", ");\n")))
                .orElse("");
    }

    private static String defaultValue(TypeMirror type) {
        if (type.getKind() == TypeKind.BOOLEAN) {
            return "false";
        }
        return type.getKind().isPrimitive() ? "0" : "null";
    }

    private String field(VariableTree field, ClassTree owner) {
        VariableElement symbol = (VariableElement) source.symbolOf(field);
        String name = field.getName().toString();
        String declaration =
                field.getModifiers().getFlags().stream()
                                .sorted()
                                .map(word -> word + " ")
                                .collect(Collectors.joining()) + field.getType() + " " + name;
        if (symbol.getConstantValue() != null && !isMarked(source.start(field), source.end(field))) {
            return declaration + " = " + source.task().getElements().getConstantExpression(symbol.getConstantValue())
                    + ";";
        }
        return owner.getKind() == Tree.Kind.INTERFACE
                ? declaration + " = " + defaultValue(symbol.asType()) + ";"
                : declaration.replaceFirst("\\bfinal ", "") + ";";
    }
}
