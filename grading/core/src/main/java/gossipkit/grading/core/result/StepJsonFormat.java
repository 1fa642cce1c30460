package gossipkit.grading.core.result;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.node.ArrayNode;

/**
 * Tells Jackson how to write the steps (actions) of a history in a replay token. A record of a sealed interface becomes
 * its name and components: {@code ["Claim",2,"SUSPECT"]}. Any other becomes its components alone.
 */
final class StepJsonFormat extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public JsonFormat.Value findFormat(MapperConfig<?> config, Annotated annotated) {
        return annotated.getRawType().isRecord()
                ? JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY)
                : super.findFormat(config, annotated);
    }

    @Override
    public Object findSerializer(MapperConfig<?> config, Annotated annotated) {
        return annotated instanceof AnnotatedClass && isWrittenWithName(annotated.getRawType())
                ? new Writer()
                : super.findSerializer(config, annotated);
    }

    @Override
    public Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
        Class<?> type = annotated.getRawType();
        boolean isStep = type.isInterface() && type.isSealed() || isWrittenWithName(type);
        return annotated instanceof AnnotatedClass && isStep
                ? new Reader(type)
                : super.findDeserializer(config, annotated);
    }

    private static boolean isWrittenWithName(Class<?> type) {
        return type.isRecord() && Stream.of(type.getInterfaces()).anyMatch(Class::isSealed);
    }

    /** The record of that type that a written step names. */
    static Optional<Class<?>> kindOf(JsonNode step, Class<?> type) {
        return recordsOf(type)
                .filter(one -> one.isRecord()
                        && one.getSimpleName().equals(step.path(0).asString("")))
                .findFirst();
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(StepJsonFormat::recordsOf)
                : Stream.of(type);
    }

    private static final class Writer extends ValueSerializer<Object> {

        @Override
        public void serialize(Object step, JsonGenerator out, SerializationContext context) {
            out.writeStartArray();
            out.writeString(step.getClass().getSimpleName());
            try {
                for (RecordComponent component : step.getClass().getRecordComponents()) {
                    Method accessor = component.getAccessor();
                    accessor.setAccessible(true);
                    context.writeValue(out, accessor.invoke(step));
                }
            } catch (ReflectiveOperationException e) {
                throw DatabindException.from(out, "cannot read " + step.getClass(), e);
            }
            out.writeEndArray();
        }
    }

    private static final class Reader extends ValueDeserializer<Object> {

        private final Class<?> type;

        Reader(Class<?> type) {
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) {
            JsonNode json = context.readTree(in);
            try {
                Class<?> kind = kindOf(json, type).orElseThrow(() -> new IllegalArgumentException("another name"));
                return readStep(kind, (ArrayNode) json, context);
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                throw DatabindException.from(in, "no " + type.getSimpleName(), e);
            }
        }

        private static Object readStep(Class<?> kind, ArrayNode json, DeserializationContext context)
                throws ReflectiveOperationException {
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
