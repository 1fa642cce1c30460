package gossipkit.grading.remote.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import gossipkit.grading.remote.objects.words.Words;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectsTest {

    /** The class under test. */
    static final class Box {
        private Object held;

        Object swap(Object next) {
            Object before = held;
            held = next;
            return before;
        }

        int first() {
            return ((int[]) held)[0];
        }

        void sort(List<Object> list, Comparator<Object> order) {
            list.sort(order);
        }

        Object apply(Function<Object, Object> function) {
            return function.apply(this);
        }

        List<Integer> view() {
            return Collections.unmodifiableList(new ArrayList<>(List.of(1, 2)));
        }

        int draw(Random random) {
            return random.nextInt(1_000);
        }

        void fail(String kind) throws Words.Shortage {
            if (kind.equals("own")) {
                throw new Private();
            }
            throw new Words.Shortage(7);
        }
    }

    private static final class Private extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Private() {
            super("of its own", new ArithmeticException("below"));
        }
    }

    private static final class StandIn {}

    private record Key(int number) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            return number - other.number;
        }
    }

    private final ObjectServer server = new ObjectServer(Words.class, Box.class, () -> {});
    private final ObjectClient client =
            new ObjectClient(Words.class, StandIn.class, server, ObjectClient.Observer.NONE);
    private final StandIn box = new StandIn();

    @BeforeEach
    void makeBox() throws Throwable {
        call("new()");
    }

    static Stream<Object> values() {
        return Stream.of(
                'x',
                (byte) -3,
                (short) 300,
                1.5f,
                Long.MIN_VALUE,
                "h\u00e9\ud800",
                new BigDecimal("1.50"),
                LocalDate.of(2024, 2, 29),
                Optional.of(List.of(1)),
                new TreeMap<>(Map.of("a", Set.of(2))),
                new boolean[] {true, false},
                new String[][] {{"a", null}},
                new Words.Mark('a', (byte) 1, 2, null),
                OptionalInt.of(4));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueArrivesEqualAndComesBack(Object value) throws Throwable {
        byte[] message = messages(1).write(Message.Kind.RETURNED, new Object[] {value});
        assertThat(messages(-1).read(message).values()[0]).isEqualTo(value);

        call("swap(java.lang.Object)", new Object[] {value});
        assertThat(call("swap(java.lang.Object)", 0)).isEqualTo(value);
    }

    @Test
    void anArrayThatTheClassKeepsShowsLaterChanges() throws Throwable {
        int[] array = {1};
        call("swap(java.lang.Object)", (Object) array);
        array[0] = 9;
        assertThat(call("first()")).isEqualTo(9);
    }

    @Test
    void theClassSortsAListOfTheTestsOwnObjects() throws Throwable {
        List<Key> keys = new ArrayList<>(List.of(new Key(2), new Key(3), new Key(1)));
        call("sort(java.util.List,java.util.Comparator)", keys, null);
        assertThat(keys).containsExactly(new Key(1), new Key(2), new Key(3));
    }

    @Test
    void aCallbackGetsTheStandInAndItsFailureComesBackAsItself() {
        AssertionError failure = new AssertionError("in the test");
        Function<Object, Object> callback = given -> {
            assertThat(given).isSameAs(box);
            throw failure;
        };
        assertThat(catchThrowable(() -> call("apply(java.util.function.Function)", callback)))
                .isSameAs(failure);
    }

    @Test
    void aViewStaysUnmodifiable() throws Throwable {
        List<?> view = (List<?>) call("view()");
        assertThat(view).isEqualTo(List.of(1, 2));
        assertThatThrownBy(view::clear).isExactlyInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void aRandomGeneratorGivesItsOwnNumbers() throws Throwable {
        assertThat(call("draw(java.util.Random)", new Random(5))).isEqualTo(new Random(5).nextInt(1_000));
    }

    @Test
    void anExceptionOfTheVocabularyKeepsTypeMessageAndFields() {
        assertThatThrownBy(() -> call("fail(java.lang.String)", "vocabulary"))
                .hasMessage("7 are missing")
                .isInstanceOfSatisfying(
                        Words.Shortage.class,
                        thrown -> assertThat(thrown.missing).isEqualTo(7));
    }

    @Test
    void anExceptionOfTheClassItselfArrivesAsItsNearestKnownSuperclass() {
        Throwable thrown = catchThrowable(() -> call("fail(java.lang.String)", "own"));
        assertThat(thrown)
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasMessage("of its own")
                .hasRootCauseMessage("below");
        assertThat(ThrownCopy.originalType(thrown)).contains(Private.class.getName());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossipkit.grading.remote.host.Steps",
                "java.nio.file.Path",
                "javax.naming.NamingException",
                "java.lang.Missing"
            })
    void noOtherNameIsLookedUp(String name) {
        assertThatThrownBy(() -> new KnownTypes(Words.class, null).named(name)).isInstanceOf(IOException.class);
    }

    @Test
    void onlyMethodsOfKnownInterfacesCanBeCalled() throws Throwable {
        Object view = call("view()");
        assertThatThrownBy(() -> client.call(view, "getClass()", new Object[0])).isInstanceOf(NoSuchMethodError.class);
    }

    @Test
    void aMissingMethodIsNamed() {
        assertThatThrownBy(() -> call("put(java.lang.String,int)", "a", 1))
                .hasMessage("the class needs the public method put(String, int), as in the starter");
    }

    @Test
    void aCallThatStillWaitsEndsWhenTheTestIsOver() {
        List<Throwable> seen = new ArrayList<>();
        Coroutine call = new Coroutine();
        call.start(() -> {
            seen.add(catchThrowable(() -> call.pause(new byte[0])));
            return new byte[0];
        });
        call.cancel();
        assertThat(seen).singleElement().isInstanceOf(Error.class);
        assertThat(call.isOver()).isTrue();
    }

    @Test
    void whatCannotCrossIsNamedWithItsMethod() {
        assertThat(Crossing.problems(Words.class, Words.Files.class))
                .containsExactly("save(File) uses java.io.File, which cannot be sent to the process of a submission");
    }

    private Object call(String signature, Object... arguments) throws Throwable {
        return client.call(box, signature, arguments);
    }

    private static Messages messages(int sign) {
        KnownTypes types = new KnownTypes(Words.class, null);
        return new Messages(
                types, new ExceptionShapes(types), new ObjectTable(sign), (proxy, method, arguments) -> null);
    }
}
