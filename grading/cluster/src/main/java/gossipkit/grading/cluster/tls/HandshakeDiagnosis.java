package gossipkit.grading.cluster.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Explains to the user why a TLS handshake with another member failed. In each message, "it" is that member. */
public final class HandshakeDiagnosis {

    /** The first byte of a TLS connection. */
    public static final int FIRST_BYTE = 22;

    /** The advice for a node without TLS whose peer uses it. */
    public static final String USES_TLS = "it uses TLS. Give this node " + MutualTls.OPTIONS + ".";

    /** The advice for a node with TLS whose peer does not use it. */
    public static final String USES_NO_TLS = "it does not use TLS. Either all members of a cluster do, or none.";

    private static final int CAUSES_MAX = 10;
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private HandshakeDiagnosis() {}

    /** The cause of the failure; empty if that is not about a certificate or the version of TLS. */
    public static Optional<String> explain(IOException failure) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
        // The JDK reports most causes only in the message text.
        String text = causes.stream().map(Throwable::toString).collect(Collectors.joining("\n"));
        Matcher alert = ALERT.matcher(text);
        if (alert.find() && !alert.group(1).equals("protocol_version")) {
            return Optional.of("it refuses this node's certificate (" + alert.group(1)
                    + "). Check that --tls-cert is valid, names this node's address, and is from its authority.");
        }
        if (text.contains("protocol_version") || text.contains("protocol version")) {
            return Optional.of("it does not offer TLS 1.3.");
        }
        if (text.contains("Empty client certificate chain")) {
            return Optional.of("it has no certificate, or none from the authority of --tls-ca.");
        }
        return causes.stream().anyMatch(CertificateException.class::isInstance)
                ? Optional.of("its certificate " + certificateDefect(causes, text))
                : Optional.empty();
    }

    private static String certificateDefect(List<Throwable> causes, String text) {
        if (causes.stream().anyMatch(CertificateExpiredException.class::isInstance)) {
            return "has expired.";
        }
        if (causes.stream().anyMatch(CertificateNotYetValidException.class::isInstance)) {
            return "is not valid yet. Check the clocks.";
        }
        if (text.contains("subject alternative names")) {
            return "does not name its IP address as a subjectAltName.";
        }
        if (text.contains("key usage")) {
            return "has the wrong key usage: a member needs both serverAuth and clientAuth.";
        }
        return text.contains("unable to find valid certification path") || text.contains("signature check failed")
                ? "is not from the authority of --tls-ca."
                : "is not valid: " + causes.getLast().getMessage();
    }

    /** Whether the other end answers the first message of a handshake. A server with TLS hangs up on anything else. */
    public static boolean answersHello(Socket connected) throws IOException {
        try {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            connected.getOutputStream().write(hello.array(), 0, hello.position());
            return connected.getInputStream().read() == FIRST_BYTE;
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("this Java has no TLS", e);
        }
    }
}
