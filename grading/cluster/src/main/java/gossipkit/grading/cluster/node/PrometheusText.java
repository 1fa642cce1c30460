package gossipkit.grading.cluster.node;

import gossipkit.swim.MemberState;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** What a node counts, in the form that Prometheus reads. */
final class PrometheusText {

    private static final double MILLIS_PER_SECOND = 1_000;

    private PrometheusText() {}

    static void write(OutputStream to, View view, Traffic.Counts counts) throws IOException {
        CounterSnapshot.Builder messages =
                CounterSnapshot.builder().name("gossipkit_messages").help("Messages, by kind and direction.");
        addKinds(messages, "sent", counts.sent());
        addKinds(messages, "received", counts.received());
        CounterSnapshot.Builder refused = CounterSnapshot.builder()
                .name("gossipkit_refused")
                .help("Messages that were not read or not sent, by the reason.");
        // Zeros too: Prometheus sees no increase in a series that first appears with 1.
        for (DropReason why : DropReason.values()) {
            refused.dataPoint(point(counts.refused().getOrDefault(why.text(), 0L), Labels.of("reason", why.text())));
        }
        GaugeSnapshot.Builder members = GaugeSnapshot.builder()
                .name("gossipkit_members")
                .help("Members, by the state that this node believes.");
        for (MemberState state : MemberState.values()) {
            long count = view.members().stream()
                    .filter(member -> member.state() == state)
                    .count();
            members.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                    .value(count)
                    .labels(Labels.of("state", state.name()))
                    .build());
        }
        PrometheusTextFormatWriter.create()
                .write(
                        to,
                        MetricSnapshots.of(
                                messages.build(),
                                refused.build(),
                                members.build(),
                                CounterSnapshot.builder()
                                        .name("gossipkit_refutations")
                                        .help("How often this node had to say that it is alive.")
                                        .dataPoint(point(counts.refutations(), Labels.EMPTY))
                                        .build(),
                                answers(counts)));
    }

    private static void addKinds(CounterSnapshot.Builder to, String direction, Map<String, Long> kinds) {
        kinds.forEach((kind, count) -> to.dataPoint(point(count, Labels.of("direction", direction, "kind", kind))));
    }

    private static CounterSnapshot.CounterDataPointSnapshot point(long count, Labels labels) {
        return CounterSnapshot.CounterDataPointSnapshot.builder()
                .value(count)
                .labels(labels)
                .build();
    }

    private static HistogramSnapshot answers(Traffic.Counts counts) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int i = 0; i < counts.answers().length; i++) {
            double end =
                    i < Traffic.MILLIS.size() ? Traffic.MILLIS.get(i) / MILLIS_PER_SECOND : Double.POSITIVE_INFINITY;
            buckets.bucket(end, counts.answers()[i]);
        }
        return HistogramSnapshot.builder()
                .name("gossipkit_probe_seconds")
                .help("How long members took to answer a Ping.")
                .dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(buckets.build())
                        .sum(counts.answerSeconds())
                        .build())
                .build();
    }
}
