package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.instructor.cohort.Fingerprinting;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hunts and the search for copies read sources of a newer Java than the kit runs on. */
class NewerSyntaxTest {
    private static final String SOURCE = """
            import module java.base;

            class Shapes {
                Shapes(int n) {
                    Objects.checkIndex(n, 2);
                    super();
                }

                /// The *size* of a shape.
                /// It is never negative.
                private int size(Object shape) {
                    return switch (shape) {
                        case Dot.SMALL -> 1;
                        case Pair(Dot _, var right) when right != null -> { yield size(right); }
                        case Pair(_, _) -> 3;
                        case Line _, Ring _ -> 2;
                        case null, default -> 0;
                    };
                }

                public void last() {}
            }
            """;

    @Test
    void aHuntMovesAPrivateMethodWhole() {
        String method = SOURCE.substring(SOURCE.indexOf("    ///"), SOURCE.indexOf("\n    public"));

        assertThat(new Bug(null, SOURCE).rearranged(1)).endsWith("last() {}\n" + method + "}\n");
    }

    @Test
    void namingTheUnnamedVariablesHidesNoCopy() {
        Fingerprinting prints = new Fingerprinting(List.of());

        assertThat(prints.of(List.of(SOURCE)).percentOfBoth(prints.of(List.of(SOURCE.replace("_", "unused")))))
                .isEqualTo(100);
    }
}
