package gossipkit.grading.cluster.tls;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the PEM file of a node's TLS option. The file may hold a key, so no error message quotes its content. */
final class PemFile {

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END ", Pattern.DOTALL);
    private static final long BYTES_MAX = 1 << 20;
    // Two tags of DER, the binary encoding inside a PEM block, and the integer 0 in DER.
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {2, 1, 0};

    private final String optionAndName;
    private final List<MatchResult> blocks;

    /** @throws UsageError if it cannot be read */
    PemFile(String option, String name) {
        if (name.contains("-----") || name.lines().count() > 1) {
            throw new UsageError(option + " takes the name of a file, not its content");
        }
        optionAndName = option + " " + name;
        blocks = BLOCK.matcher(text(name)).results().toList();
    }

    private String text(String name) {
        try {
            Path file = Path.of(name);
            if (Files.size(file) > BYTES_MAX) {
                throw wrong("it is larger than 1 MiB, and so no PEM file");
            }
            return TextFile.contentOf(file);
        } catch (IOException e) {
            throw wrong("it cannot be read: " + FileErrors.reason(e));
        } catch (InvalidPathException e) {
            throw wrong("this is no name of a file");
        }
    }

    /** The certificates in the order of the file; at least one. */
    List<X509Certificate> certificates() {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (MatchResult block : blocks("CERTIFICATE").toList()) {
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes(block))));
            }
        } catch (CertificateException e) {
            throw wrong("a certificate in it is damaged: copy the file again");
        }
        if (certificates.isEmpty()) {
            throw wrong("it has no certificate in PEM, which begins with -----BEGIN CERTIFICATE-----");
        }
        return certificates;
    }

    /** The private key, which must be for the same algorithm as the given public key. */
    PrivateKey privateKey(PublicKey publicKey) {
        MatchResult block = blocks("PRIVATE KEY").findFirst().orElseThrow(() -> wrong("it has no private key in PEM"));
        if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("ENCRYPTED")) {
            throw wrong("the key has a password. Write it without one: openssl pkey -in FILE -out NEW-FILE");
        }
        try {
            byte[] pkcs8 = block.group(1).equals("PRIVATE KEY") ? bytes(block) : asPkcs8(bytes(block), publicKey);
            return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            throw wrong("the key is damaged, or does not belong to the certificate of --tls-cert");
        }
    }

    private Stream<MatchResult> blocks(String kind) {
        return blocks.stream().filter(block -> block.group(1).endsWith(kind));
    }

    private byte[] bytes(MatchResult block) {
        try {
            return Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException e) {
            throw wrong("it is damaged: copy the file again");
        }
    }

    /** Wraps an "RSA PRIVATE KEY" or "EC PRIVATE KEY" as PKCS #8, the only format that the JDK reads. */
    private static byte[] asPkcs8(byte[] key, PublicKey publicKey) {
        // Copy the algorithm, the first element in the public key's DER sequence. A length may take several bytes.
        byte[] info = publicKey.getEncoded();
        int start = info[1] < 0 ? 2 + (info[1] & Byte.MAX_VALUE) : 2;
        byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
        return derElement(SEQUENCE, VERSION_0, algorithm, derElement(OCTET_STRING, key));
    }

    /** Uses the shortest form of the length, as DER demands. */
    private static byte[] derElement(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        der.write(tag);
        int zeroBytes = Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
        if (length > Byte.MAX_VALUE) {
            der.write(Byte.MIN_VALUE | Integer.BYTES - zeroBytes);
        }
        der.write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), zeroBytes, Integer.BYTES - zeroBytes);
        Stream.of(parts).forEach(der::writeBytes);
        return der.toByteArray();
    }

    UsageError wrong(String what) {
        return new UsageError(optionAndName + ": " + what);
    }
}
