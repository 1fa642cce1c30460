package gossipkit.grading.cluster.tls;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.net.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** A node's mutual TLS 1.3: both sides show a certificate, and trust only the cluster's certificate authority. */
public final class MutualTls {

    /** The command-line options for the PEM files, as error messages list them. */
    public static final String OPTIONS = "--tls-cert, --tls-key and --tls-ca";

    private static final String[] PROTOCOLS = {"TLSv1.3"};
    private static final int ALT_NAME_TYPE_IP = 7;

    /** The key store never leaves the memory. */
    private static final char[] NO_PASSWORD = {};

    private final List<X509Certificate> chain;
    private final List<X509Certificate> authorities;
    private final SSLSocketFactory sockets;

    private MutualTls(List<X509Certificate> chain, KeyManager[] keys, List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        this.chain = chain;
        this.authorities = authorities;
        KeyStore trusted = emptyStore();
        for (X509Certificate authority : authorities) {
            trusted.setCertificateEntry("authority " + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance(PROTOCOLS[0]);
        context.init(keys, trust.getTrustManagers(), null);
        sockets = context.getSocketFactory();
    }

    /** @throws UsageError if one of the three PEM files cannot be used */
    public static MutualTls read(String certificateFile, String keyFile, String authorityFile) {
        PemFile certificate = new PemFile("--tls-cert", certificateFile);
        PemFile keyPem = new PemFile("--tls-key", keyFile);
        List<X509Certificate> chain = ownCertificateFirst(certificate.certificates(), keyPem);
        PrivateKey key = keyPem.privateKey(chain.get(0).getPublicKey());
        List<X509Certificate> authorities = new PemFile("--tls-ca", authorityFile).certificates();
        try {
            if (!isKeyPair(key, chain.get(0))) {
                throw keyPem.wrong("the key does not belong to any certificate of --tls-cert");
            }
            KeyStore own = emptyStore();
            own.setKeyEntry("node", key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(own, NO_PASSWORD);
            return new MutualTls(chain, keys.getKeyManagers(), authorities);
        } catch (GeneralSecurityException | IOException e) {
            throw certificate.wrong("Java cannot use it: " + e.getMessage());
        }
    }

    /** Moves the node's own certificate to the front. TLS 1.3 allows any order for the rest (RFC 8446, 4.4.2). */
    private static List<X509Certificate> ownCertificateFirst(List<X509Certificate> certificates, PemFile keyPem) {
        return Stream.concat(certificates.stream().filter(one -> hasKeyOf(keyPem, one)), certificates.stream())
                .distinct()
                .toList();
    }

    private static boolean hasKeyOf(PemFile keyPem, X509Certificate certificate) {
        try {
            return isKeyPair(keyPem.privateKey(certificate.getPublicKey()), certificate);
        } catch (UsageError | GeneralSecurityException otherKindOfKey) {
            // If the key fits no certificate, read() tries the first one again and reports the cause.
            return false;
        }
    }

    /** A PKCS12 store would refuse a chain in which a certificate is not followed by its issuer. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static boolean isKeyPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        return signature.verify(signed);
    }

    /** The setup of an outsider, who knows the authority's public certificate, but has no private key. */
    public MutualTls withoutCertificate() {
        try {
            return new MutualTls(List.of(), new KeyManager[0], authorities);
        } catch (GeneralSecurityException | IOException e) {
            throw new GraderFault("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    /** Why peers will refuse this node's certificate at the address; empty if no defect is found. */
    public Optional<String> flaw(InetAddress address, Instant now) {
        X509Certificate own = chain.get(0);
        if (now.isAfter(own.getNotAfter().toInstant())) {
            return Optional.of("it expired at " + own.getNotAfter().toInstant());
        }
        if (now.isBefore(own.getNotBefore().toInstant())) {
            return Optional.of("it is valid only from " + own.getNotBefore().toInstant());
        }
        return Optional.of("it does not name IP:" + address.getHostAddress() + " as a subjectAltName")
                .filter(words -> !hasAltName(own, address));
    }

    private static boolean hasAltName(X509Certificate certificate, InetAddress address) {
        try {
            return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
                    .anyMatch(List.of(ALT_NAME_TYPE_IP, address.getHostAddress())::equals);
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }

    /** Runs the client side of the handshake. The peer's certificate must name the peer's address. */
    public SSLSocket connect(Socket connected, Address to) throws IOException {
        SSLSocket socket = (SSLSocket) sockets.createSocket(connected, to.host(), to.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return shakeHands(socket, parameters);
    }

    /**
     * Runs the server side of the handshake. The caller closes the connection, whatever happens.
     *
     * @param consumed the bytes that were already read from the connection
     */
    public SSLSocket accept(Socket accepted, InputStream consumed) throws IOException {
        SSLSocket socket = (SSLSocket) sockets.createSocket(accepted, consumed, false);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setNeedClientAuth(true);
        return shakeHands(socket, parameters);
    }

    private static SSLSocket shakeHands(SSLSocket socket, SSLParameters parameters) throws IOException {
        parameters.setProtocols(PROTOCOLS);
        socket.setSSLParameters(parameters);
        socket.setTcpNoDelay(true);
        socket.startHandshake();
        return socket;
    }
}
