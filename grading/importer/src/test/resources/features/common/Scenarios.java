package post;

import org.junit.jupiter.api.Assertions;

class Scenarios {
    @Scenario void composed() { Assertions.assertEquals(2, new Scale().price(1)); }
}
