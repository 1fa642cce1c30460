package ferry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ClassifiedTest {
    @Test
    void classifiedSenior() {
        assertEquals(5, Fare.of(67));
    }

    @Test
    void classifiedDraft() {
        assertEquals(5, Fare.of(200));
    }
}
