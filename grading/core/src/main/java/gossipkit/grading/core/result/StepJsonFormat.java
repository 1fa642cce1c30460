package gossipkit.grading.core.result;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells Jackson how to write the steps (actions) of a history in a replay token. A record of a sealed interface becomes
 * its name and components: {@code ["Claim",2,"SUSPECT"]}. Any other becomes its components alone.
 */
final class StepJsonFormat extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public JsonFormat.Value findFormat(Annotated annotated) {
        return annotated.getRawType().isRecord()
                ? JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY)
                : super.findFormat(annotated);
    }

    @Override
    public Object findSerializer(Annotated annotated) {
        return annotated instanceof AnnotatedClass && isWrittenWithName(annotated.getRawType())
                ? new Writer()
                : super.findSerializer(annotated);
    }

    @Override
    public Object findDeserializer(Annotated annotated) {
        Class<?> type = annotated.getRawType();
        boolean isStep = type.isInterface() && type.isSealed() || isWrittenWithName(type);
        return annotated instanceof AnnotatedClass && isStep ? new Reader(type) : super.findDeserializer(annotated);
    }

    private static boolean isWrittenWithName(Class<?> type) {
        return type.isRecord() && Stream.of(type.getInterfaces()).anyMatch(Class::isSealed);
    }

    /** The record of that type that a written step names. */
    static Optional<Class<?>> kindOf(JsonNode step, Class<?> type) {
        return recordsOf(type)
                .filter(one -> one.isRecord()
                        && one.getSimpleName().equals(step.path(0).asText()))
                .findFirst();
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(StepJsonFormat::recordsOf)
                : Stream.of(type);
    }

    private static final class Writer extends JsonSerializer<Object> {

        @Override
        public void serialize(Object step, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeStartArray();
            out.writeString(step.getClass().getSimpleName());
            try {
                for (RecordComponent component : step.getClass().getRecordComponents()) {
                    Method accessor = component.getAccessor();
                    accessor.setAccessible(true);
                    provider.defaultSerializeValue(accessor.invoke(step), out);
                }
            } catch (ReflectiveOperationException e) {
                throw JsonMappingException.from(out, "cannot read " + step.getClass(), e);
            }
            out.writeEndArray();
        }
    }

    private static final class Reader extends JsonDeserializer<Object> {

        private final Class<?> type;

        Reader(Class<?> type) {
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            JsonNode json = context.readTree(in);
            try {
                Class<?> kind = kindOf(json, type).orElseThrow(() -> new IllegalArgumentException("another name"));
                return readStep(kind, (ArrayNode) json, context);
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                throw JsonMappingException.from(in, "no " + type.getSimpleName(), e);
            }
        }

        private static Object readStep(Class<?> kind, ArrayNode json, DeserializationContext context)
                throws IOException, ReflectiveOperationException {
            RecordComponent[] components = kind.getRecordComponents();
            if (json.size() != components.length + 1) {
                throw new IllegalArgumentException("another number of components");
            }
            Object[] values = new Object[components.length];
            for (int index = 0; index < values.length; index++) {
                values[index] = context.readTreeAsValue(
                        json.get(index + 1),
                        context.getTypeFactory().constructType(components[index].getGenericType()));
            }
            Constructor<?> constructor = kind.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        }
    }
}
