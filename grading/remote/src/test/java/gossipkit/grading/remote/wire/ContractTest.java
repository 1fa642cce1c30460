package gossipkit.grading.remote.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContractTest {

    private static final Words.Mark MARK = new Words.Mark('\u20ac', (byte) -2, 0.25f, new short[] {-1, 300});

    @Test
    void concreteTypeArgumentsArraysAndSmallPrimitivesCross() throws IOException {
        Contract.Operation all =
                new Contract(Words.Marks.class, List.of(), null).operations().get(0);
        assertThat(copy(all.arguments()[0], new Words.Mark[] {MARK, null}))
                .usingRecursiveComparison()
                .isEqualTo(new Words.Mark[] {MARK, null});
        assertThat(copy(all.result(), Set.of(MARK))).usingRecursiveComparison().isEqualTo(List.of(MARK));
    }

    @Test
    void aConstructorMayTakePrimitivesAndArrays() throws IOException {
        Encoder frame = new Encoder(Protocol.FRAME_BYTES_MAX);
        int start = frame.position();
        new Contract(Words.Marks.class, List.of(int.class, String[].class), null).write(frame);
        assertThat(Contract.read(new Decoder(frame.bytesSince(start))).constructor())
                .containsExactly(int.class, String[].class);
    }

    @Test
    void whatCannotCrossIsNamedWithItsMethod() {
        assertThat(Contract.problems(Words.Marks.class, List.of(long.class))).isEmpty();
        assertThat(Contract.problems(Words.Files.class, List.of(Thread.class)))
                .extracting(problem -> problem.replaceFirst(",.*", ""))
                .containsExactly(
                        "the constructor uses java.lang.Thread", "any() uses T", "save(File) uses java.io.File");
    }

    private static Object copy(Codec codec, Object value) throws IOException {
        Encoder frame = new Encoder(Protocol.FRAME_BYTES_MAX);
        int start = frame.position();
        codec.write(frame, value);
        return codec.read(new Decoder(frame.bytesSince(start)));
    }
}
