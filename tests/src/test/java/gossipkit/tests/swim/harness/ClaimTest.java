package gossipkit.tests.swim.harness;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Minimiser;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClaimTest {

    private static final List<Claim> CLAIMS = List.of(
            new Claim(2, ALIVE, Claim.BEYOND_INT), new Claim(3, DEAD, 1000), new Claim(2, DEAD, Claim.BEYOND_INT));

    @Test
    void equalIncarnationsAreLoweredTogether() {
        Minimiser.Result result = Minimiser.minimise(
                CLAIMS,
                claims -> claims.size() > 1
                        && claims.get(0).incarnation()
                                == claims.get(claims.size() - 1).incarnation(),
                () -> false);

        assertThat(result.steps()).isEqualTo(List.of(new Claim(2, ALIVE, 0), new Claim(2, ALIVE, 0)));
        assertThat(result.awkward()).isEmpty();
    }

    @Test
    void aLargeIncarnationThatIsNeededIsNamed() {
        Minimiser.Result result = Minimiser.minimise(
                CLAIMS,
                claims -> claims.stream().anyMatch(claim -> claim.incarnation() > Integer.MAX_VALUE),
                () -> false);

        assertThat(result.awkward()).containsExactly("the incarnation 4294967296");
    }
}
