package gossipkit.grading.core.result;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckInfo;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The arguments of a check as one JSON array, records as arrays of their components. They are numbers, booleans,
 * strings, enums, and lists and records of these, or at most one of these; the types come from the check's method,
 * never from the text. A record of a sealed interface begins with its name.
 */
public final class SampleJson {

    /** The sample of a token that holds only a seed. */
    public static final String NONE = "[]";

    private static final ObjectMapper MAPPER = Json.MAPPER
            .rebuild()
            .annotationIntrospector(new StepJsonFormat())
            .changeDefaultVisibility(visible -> visible.withGetterVisibility(Visibility.NONE)
                    .withIsGetterVisibility(Visibility.NONE)
                    .withFieldVisibility(Visibility.ANY))
            // Generated strings may hold half a surrogate pair, which UTF-8 cannot.
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private SampleJson() {}

    /**
     * @throws GraderFault if an argument is of a kind that no check may take
     */
    public static String write(List<?> sample) {
        try {
            return MAPPER.writeValueAsString(
                    sample.stream().map(SampleJson::plain).toList());
        } catch (JacksonException e) {
            throw new GraderFault("a check takes an argument that no token can hold: " + e.getOriginalMessage(), e);
        }
    }

    /** As {@link #read(String, Method)}. An ordinary test makes its own arguments, unless an older token has them. */
    public static List<Object> read(String sample, CheckInfo check) {
        return check.isPlain() && sample.equals(NONE) ? List.of() : read(sample, check.method());
    }

    /**
     * @throws UsageError if the text does not fit the method's parameters
     */
    public static List<Object> read(String sample, Method method) {
        try {
            JsonNode values = MAPPER.readTree(sample);
            Type[] types = method.getGenericParameterTypes();
            if (!values.isArray() || values.size() != types.length) {
                throw doesNotFit();
            }
            List<Object> arguments = new ArrayList<>();
            for (int i = 0; i < types.length; i++) {
                arguments.add(argument(values.get(i), MAPPER.constructType(types[i])));
            }
            return arguments;
        } catch (IOException | JacksonException e) {
            throw doesNotFit();
        }
    }

    private static Object argument(JsonNode value, JavaType type) throws IOException {
        if (RowHistory.isOne(value, type)) {
            return RowHistory.read(value, type, MAPPER);
        }
        if (!type.hasRawClass(Optional.class)) {
            return MAPPER.readValue(MAPPER.treeAsTokens(value), type);
        }
        JavaType list = MAPPER.getTypeFactory().constructCollectionType(List.class, type.containedType(0));
        List<?> atMostOne = MAPPER.readValue(MAPPER.treeAsTokens(value), list);
        return atMostOne.stream().findFirst();
    }

    /** An optional argument is a list of none or one. */
    private static Object plain(Object argument) {
        return argument instanceof Optional<?> optional ? optional.stream().toList() : argument;
    }

    private static UsageError doesNotFit() {
        return new UsageError("the replay token does not fit its check: it comes from another version of the kit");
    }
}
