package gossipkit.grading.core.suspects;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbedSubjectTest {

    @ParameterizedTest
    @CsvSource({
        "Table, put, Table.put()",
        "Table, lambda$put$3, Table.put()",
        "Table$Row, age, Table.Row.age()",
        "Table$1, compare, Table.compare()",
        "Table$1Local, run, Table.Local.run()",
        "Table, <init>, the constructor or fields of Table",
        "Table, lambda$static$0, the static fields of Table"
    })
    void aMethodIsNamedAsInTheSource(String type, String method, String name) {
        assertThat(ProbedSubject.name(type, method)).isEqualTo(name);
    }
}
