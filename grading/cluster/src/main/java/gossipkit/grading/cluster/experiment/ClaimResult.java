package gossipkit.grading.cluster.experiment;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What came of measuring a claim.
 *
 * @param claim which one
 * @param figures what was measured
 * @param finding what that says of it
 */
public record ClaimResult(Claim claim, Distribution figures, Finding finding) {

    static ClaimResult of(Claim claim, Distribution figures) {
        return new ClaimResult(claim, figures, claim.claimed().finding(figures));
    }

    /** The figures as tables write them. */
    String figuresText() {
        return claim.spelling().text(figures);
    }

    /** What the claim says of its figure, as tables write it. */
    String claimedText() {
        return claim.claimed().text(claim.spelling());
    }

    @JsonValue
    Map<String, Object> json() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", claim.id());
        fields.put("source", claim.source());
        fields.put("sentence", claim.sentence());
        fields.put("measured", claim.measured());
        fields.put("claimed", claimedText());
        fields.put("figures", figures);
        fields.put("verdict", finding.label());
        return fields;
    }
}
