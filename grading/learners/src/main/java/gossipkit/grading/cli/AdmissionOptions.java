package gossipkit.grading.cli;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code kit node} for joining a protected cluster: a label, an encryption key and TLS files. */
final class AdmissionOptions {

    @Option(names = "--encrypt", paramLabel = "KEY", description = "The cluster's key, as serf keygen prints it.")
    private String key;

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "The cluster's label, such as Alertmanager's --cluster.label (at most "
                    + Envelope.LABEL_BYTES_MAX + " bytes).")
    private String label = "";

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "For a cluster with mutual TLS: this node's certificate, in PEM.")
    private String certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key of that certificate, in PEM.")
    private String privateKey;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "The certificate of the authority that signs those of all members, in PEM.")
    private String authority;

    Envelope envelope() {
        Optional<Encryption> encryption = Optional.ofNullable(key).map(AdmissionOptions::encryption);
        try {
            return new Envelope(label, encryption);
        } catch (IllegalArgumentException e) {
            throw new UsageError("--label: " + e.getMessage());
        }
    }

    Optional<MutualTls> tls() {
        long tlsOptionCount = Stream.of(certificate, privateKey, authority)
                .filter(Objects::nonNull)
                .count();
        if (tlsOptionCount == 1 || tlsOptionCount == 2) {
            throw new UsageError("TLS needs all three of " + MutualTls.OPTIONS);
        }
        return tlsOptionCount == 0 ? Optional.empty() : Optional.of(MutualTls.read(certificate, privateKey, authority));
    }

    /** These options as the arguments for another node. */
    List<String> arguments() {
        List<String> options = new ArrayList<>();
        if (!label.isEmpty()) {
            options.add("--label=" + label);
        }
        if (key != null) {
            options.add("--encrypt=" + key);
        }
        if (certificate != null) {
            options.addAll(List.of("--tls-cert=" + certificate, "--tls-key=" + privateKey, "--tls-ca=" + authority));
        }
        return options;
    }

    private static Encryption encryption(String key) {
        try {
            return Encryption.of(key);
        } catch (IllegalArgumentException e) {
            throw new UsageError("--encrypt: no key: take 16, 24 or 32 bytes in base64, as serf keygen prints them");
        }
    }
}
