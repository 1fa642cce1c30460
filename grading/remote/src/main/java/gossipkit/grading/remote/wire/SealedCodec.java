package gossipkit.grading.remote.wire;

import java.io.IOException;

/** A sealed interface: the number of the record that it is, and the record. */
final class SealedCodec implements Codec {

    private final Class<?>[] types;
    private final Codec[] codecs;

    SealedCodec(Class<?> type) {
        types = type.getPermittedSubclasses();
        codecs = new Codec[types.length];
        for (int i = 0; i < types.length; i++) {
            codecs[i] = Codec.of(types[i]);
        }
    }

    @Override
    public void write(Encoder to, Object value) {
        for (int i = 0; i < types.length; i++) {
            if (types[i] == value.getClass()) {
                to.u8(i);
                codecs[i].write(to, value);
                return;
            }
        }
        throw new ClassCastException(value.getClass() + " is no API type");
    }

    @Override
    public Object read(Decoder from) throws IOException {
        int kind = from.u8();
        if (kind >= codecs.length) {
            throw new IOException("no such kind");
        }
        return codecs[kind].read(from);
    }
}
