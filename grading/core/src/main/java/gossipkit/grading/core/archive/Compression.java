package gossipkit.grading.core.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.function.IOFunction;
import org.tukaani.xz.SingleXZInputStream;

/** The compression formats of a submitted tar or single file. They are detected by the first bytes, not the name. */
enum Compression {
    GZIP("1f8b", GzipCompressorInputStream::new),
    BZIP2("425a68", BZip2CompressorInputStream::new),
    XZ("fd377a585a00", in -> new SingleXZInputStream(in, UnpackLimit.MEMORY_KIB_MAX));

    private final byte[] signature;
    private final IOFunction<InputStream, InputStream> decoder;

    Compression(String signature, IOFunction<InputStream, InputStream> decoder) {
        this.signature = HexFormat.of().parseHex(signature);
        this.decoder = decoder;
    }

    static Optional<Compression> of(byte[] file) {
        return Arrays.stream(values()).filter(one -> one.beginsAt(file, 0)).findFirst();
    }

    /** Parallel compressors write one stream after another. Each costs time, even if empty, so it counts as a file. */
    byte[] expand(byte[] file, UnpackLimit limit) throws IOException, UnpackException {
        List<InputStream> parts = new ArrayList<>();
        ByteArrayInputStream rest = new ByteArrayInputStream(file);
        while (beginsAt(file, file.length - rest.available())) {
            limit.countFile();
            try (InputStream in = decoder.apply(rest)) {
                parts.add(new ByteArrayInputStream(limit.readAll(in)));
            }
        }
        return (parts.size() == 1 ? parts.get(0) : new SequenceInputStream(Collections.enumeration(parts)))
                .readAllBytes();
    }

    private boolean beginsAt(byte[] file, int start) {
        int end = Math.min(file.length, start + signature.length);
        return Arrays.equals(file, start, end, signature, 0, signature.length);
    }
}
