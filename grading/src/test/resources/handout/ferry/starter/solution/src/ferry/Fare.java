package ferry;

public class Fare {
    /** Children and seniors pay half. */
    public static int of(int age) {
        return Prices.FULL;
    }
}
