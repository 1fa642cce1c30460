package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabNameTest {

    @ParameterizedTest
    @CsvSource({"swim, swim", "hw1, hw1", "hw-1, hw_1", "8-queens, _8_queens", "switch, switch_", "true, true_"})
    void aNameBecomesAPartOfAJavaPackage(String name, String inJava) {
        assertThat(name).matches(LabName.REGEX);
        assertThat(LabName.inJava(name)).isEqualTo(inJava);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hw_1", "-8", "switch-", "a--b", "Bank", "a.b", "../a", "a b"})
    void aNameThatCouldShareAPackageOrLeaveItsFolderIsInvalid(String name) {
        assertThat(name).doesNotMatch(LabName.REGEX);
    }
}
