package gossipkit.grading.remote.objects;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The instance fields that a class has from the vocabulary, in an order that both sides agree on. */
final class Fields {

    private final List<Field> fields = new ArrayList<>();

    Fields(Class<?> type, KnownTypes types) {
        List<String> components = type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                : List.of();
        for (Class<?> one = type; one != null && types.isVocabulary(one); one = one.getSuperclass()) {
            Stream.of(one.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .sorted(Comparator.<Field>comparingInt(field -> components.indexOf(field.getName()))
                            .thenComparing(Field::getName))
                    .forEach(fields::add);
        }
        fields.forEach(field -> field.setAccessible(true));
    }

    List<Field> all() {
        return fields;
    }

    Object[] read(Object object) {
        Object[] values = new Object[fields.size()];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = fields.get(i).get(object);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the fields were made accessible", e);
        }
        return values;
    }

    void write(Object object, Object[] values) throws IllegalAccessException {
        for (int i = 0; i < fields.size(); i++) {
            fields.get(i).set(object, values[i]);
        }
    }
}
