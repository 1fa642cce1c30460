package gossipkit.grading.cluster.tls;

import java.nio.file.Path;

/** The certificates in {@code src/test/resources/tls}. */
public final class TestCertificates {

    private TestCertificates() {}

    public static String file(String name) {
        return Path.of("src/test/resources/tls", name).toAbsolutePath().toString();
    }

    /** TLS with that certificate, and trust in the cluster's authority. */
    public static MutualTls of(String name) {
        return MutualTls.read(file(name + ".pem"), file(name + ".key"), file("ca.pem"));
    }
}
