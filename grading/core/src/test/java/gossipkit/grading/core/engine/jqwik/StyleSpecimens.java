package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.NotEmpty;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Assertions;

/** Checks that change their arguments, or fail without an assertion. */
@Checks("overwrite")
public class StyleSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void sortedNumbers(@ForAll @Size(min = 2) List<Integer> numbers) {
        Collections.sort(numbers);
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void clearedNumbers(@ForAll @NotEmpty List<Integer> numbers) {
        int first = numbers.get(0);
        numbers.clear();
        Claim.check(first);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void sortedRecords(@ForAll("sortedRecordsValues") List<Item> value) {
        value.sort(Comparator.comparingInt(Item::rank));
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Item>> sortedRecordsValues() {
        return Arbitraries.integers().between(1, 99).map(Item::new).list().ofSize(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void clearedRecords(@ForAll("clearedRecordsValues") List<Item> value) {
        Item first = value.get(0);
        value.clear();
        Claim.check(first);
    }

    @Provide
    Arbitrary<List<Item>> clearedRecordsValues() {
        return Arbitraries.integers().between(1, 99).map(Item::new).list().ofSize(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void subjectInGenerator(@ForAll("subjectInGeneratorValues") Register value) {
        Claim.checkOn(value, "new");
    }

    @Provide
    Arbitrary<Register> subjectInGeneratorValues() {
        return Arbitraries.create(Claim::register);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void writeInGenerator(@ForAll("writeInGeneratorValues") List<Bytes> value) {
        assertThat(value).hasSize(1);
    }

    @Provide
    Arbitrary<List<Bytes>> writeInGeneratorValues() {
        return Arbitraries.integers().between(1, 99).map(n -> Claim.overwrite(Claim.register(), n));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void noSuchElement(@ForAll int n) {
        Optional.of(n).filter(Claim::holds).orElseThrow();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void indexOutOfBounds(@ForAll int n) {
        List<Bytes> values = Claim.overwrite(Claim.register(), n);
        values.get(values.equals(List.of(Claim.value(n))) ? 0 : values.size());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void checkedException(@ForAll int n) throws IOException {
        if (!Claim.holds(n)) {
            throw new IOException("the old value is still there");
        }
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void jupiterAssertion(@ForAll int n) {
        Assertions.assertTrue(Claim.holds(n));
    }

    record Item(int rank) {}
}
