package post;

class Weights {
    static void check(int kilos) {
        org.junit.jupiter.api.Assertions.assertEquals(2 * kilos, new Scale().price(kilos));
    }
}
