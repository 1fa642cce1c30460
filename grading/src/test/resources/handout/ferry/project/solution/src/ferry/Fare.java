package ferry;

public class Fare {
    public static int of(int age) {
        return isClassifiedAsReduced(age) ? Prices.FULL / 2 : Prices.FULL;
    }

    private static boolean isClassifiedAsReduced(int age) {
        return age < 12 || age > 66;
    }
}
