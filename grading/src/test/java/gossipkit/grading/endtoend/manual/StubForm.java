package gossipkit.grading.endtoend.manual;

import gossipkit.grading.core.submission.SubjectSources;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What learners leave in the methods that they have not written yet. */
enum StubForm {
    /** The starter's exception. */
    THROW,
    /** Null, wherever a method returns an object. */
    NULL,
    /** Empty bodies and empty results, and the TODO comments are deleted. */
    EMPTY,
    /** One exception for all messages, as in the starters of broadcast and repair up to release 1.5.0. */
    SHARED_THROW;

    private static final Pattern STUB = Pattern.compile("throw new UnsupportedOperationException\\(\"TODO.*");
    private static final Pattern METHOD = Pattern.compile("(?m)^ {4}(?:public |private )?(\\w+)(?:<.*>)? \\w+\\(");
    private static final Map<String, String> SHARED_TODOS =
            Map.of("broadcast", "TODO 1: handleMessage", "repair", "TODO 3: handleMessage");

    /** Rewrites the stubs of a stage, which throw as in the starter. */
    SubjectSources applyTo(SubjectSources stage) {
        String shared = SHARED_TODOS.get(stage.lab().id());
        SortedMap<String, String> files = new TreeMap<>(stage.files());
        files.replaceAll((file, source) -> switch (this) {
            case THROW -> source;
            case NULL -> returning(source, StubForm::defaultValue);
            case EMPTY -> returning(source, StubForm::emptyValue).replaceAll("// TODO.*", "");
            case SHARED_THROW -> shared == null ? source : source.replaceAll("TODO \\d: handle(?!Timer)\\w+", shared);
        });
        return new SubjectSources(stage.name(), stage.lab(), files);
    }

    private static String returning(String source, UnaryOperator<String> valueOfType) {
        return STUB.matcher(source).replaceAll(stub -> {
            String type = METHOD.matcher(source.substring(0, stub.start()))
                    .results()
                    .reduce((earlier, later) -> later)
                    .orElseThrow()
                    .group(1);
            return "return " + valueOfType.apply(type) + ";";
        });
    }

    private static String defaultValue(String type) {
        return switch (type) {
            case "void" -> "";
            case "boolean" -> "false";
            case "long" -> "0";
            default -> "null";
        };
    }

    private static String emptyValue(String type) {
        return switch (type) {
            case "List", "Set", "Bytes" -> type + ".of()";
            case "Optional", "Context", "SetState" -> type + ".empty()";
            case "Read" -> "new Read(java.util.List.of(), Context.empty())";
            case "RegisterState" -> "new RegisterState(Context.empty(), java.util.Map.of())";
            default -> defaultValue(type);
        };
    }
}
