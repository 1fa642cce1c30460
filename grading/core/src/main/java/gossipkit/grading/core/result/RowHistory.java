package gossipkit.grading.core.result;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Reads the histories in tokens of release 1.1.0 and earlier, whose steps were rows of numbers. Only a lab knows what
 * its numbers mean. So the package of its steps has a record {@code Row}, whose method {@code history} converts them.
 */
final class RowHistory {

    private RowHistory() {}

    /** Whether the argument is a history whose steps lack the names that tokens give them today. */
    static boolean isOne(JsonNode argument, JavaType type) {
        return type.hasRawClass(List.class)
                && type.getContentType().getRawClass().isSealed()
                && type.getContentType().isInterface()
                && argument.has(0)
                && StepJsonFormat.kindOf(argument.get(0), type.getContentType().getRawClass())
                        .isEmpty();
    }

    /** @throws IOException if the lab has no rows, or other ones */
    static Object read(JsonNode argument, JavaType type, ObjectMapper mapper) throws IOException {
        Class<?> step = type.getContentType().getRawClass();
        try {
            Class<?> row = Class.forName(step.getPackageName() + ".Row", false, step.getClassLoader());
            Method history = row.getDeclaredMethod("history", List.class);
            history.setAccessible(true);
            List<?> rows = mapper.readerForListOf(row).readValue(argument);
            return history.invoke(null, rows);
        } catch (ReflectiveOperationException e) {
            throw new IOException("no history of " + step.getName(), e);
        }
    }
}
