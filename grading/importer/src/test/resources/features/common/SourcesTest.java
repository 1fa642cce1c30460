package post;

import static org.junit.jupiter.api.Assertions.*;
import static post.Weights.check;

import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.aggregator.*;
import org.junit.jupiter.params.converter.*;
import org.junit.jupiter.params.provider.*;

class SourcesTest {
    enum Size { NONE, SMALL, MEDIUM }
    record Load(int kilos) { static Load of(String text) { return new Load(text.length()); } }
    static final List<Arguments> SETS = List.of(Arguments.argumentSet("heavy", 3), Arguments.of(Named.of("light", 1)));

    @ParameterizedTest @NullAndEmptySource @ValueSource(strings = "ab") void nullandempty(String text) { check(text == null ? 0 : text.length()); }
    @ParameterizedTest @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE) void enums(Size size) { check(size.ordinal()); }
    @ParameterizedTest @FieldSource("SETS") void fieldsource(int kilos) { check(kilos); }
    @ParameterizedTest @ValueSource(ints = 1) @ValueSource(ints = 2) void twosources(int kilos) { check(kilos); }
    @ParameterizedTest @ValueSource(strings = "abc") void factorymethod(Load load) { check(load.kilos()); }
    @ParameterizedTest @ValueSource(strings = "ab") void converter(@ConvertWith(Length.class) int kilos) { check(kilos); }
    @ParameterizedTest @CsvSource("1, 2") void accessor(ArgumentsAccessor row) { check(row.getInteger(0) + row.getInteger(1)); }
    @ParameterizedTest @CsvSource("1, 1") void aggregator(@AggregateWith(Sum.class) Integer kilos) { check(kilos); }
    @ParameterizedTest @ArgumentsSource(Three.class) void provider(int kilos) { check(kilos); }
    @ParameterizedTest(name = "{0} kg") @CsvSource(useHeadersInDisplayName = true, textBlock = """
            KILOS
            2
            """) void textblock(int kilos) { check(kilos); }

    @TestFactory DynamicNode containers() {
        return DynamicContainer.dynamicContainer("all", Stream.of(1, 3).map(kilos ->
                DynamicContainer.dynamicContainer("one", List.of(DynamicTest.dynamicTest("price", () -> check(kilos))))));
    }

    static class Length extends TypedArgumentConverter<String, Integer> {
        Length() { super(String.class, Integer.class); }
        protected Integer convert(String text) { return text.length(); }
    }

    static class Sum extends SimpleArgumentsAggregator {
        protected Object aggregateArguments(ArgumentsAccessor row, Class<?> type, AnnotatedElementContext context, int index) {
            return row.getInteger(0) + row.getInteger(1);
        }
    }

    static class Three implements ArgumentsProvider {
        public Stream<Arguments> provideArguments(org.junit.jupiter.params.support.ParameterDeclarations all, ExtensionContext context) {
            return Stream.of(Arguments.of(3));
        }
    }
}
