package ferry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.difflib.DiffUtils;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.Test;

class Fares {
    @Test
    void adult() {
        assertEquals(10, Fare.of(new Scanner(getClass().getResourceAsStream("/adult.txt")).nextInt()));
    }

    @Test
    void child() {
        assertEquals(List.of(), DiffUtils.diff(List.of(5), List.of(Fare.of(4))).getDeltas());
    }

    @Test
    void disputed() {
        assertEquals(5, Fare.of(0));
    }

    // A classified comment.
    @Test
    void classifiedAge() {
        assertEquals(5, Fare.of(11));
    }
}
