package trip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import trip.road.Route;
import trip.toll.Booth;

class TripTest {
    @Test
    void theWayBackCounts() {
        assertEquals(14, new Route().thereAndBack(7));
    }

    @Test
    void eachAxleCosts() {
        assertEquals(8, new Booth().fee(3));
    }
}
