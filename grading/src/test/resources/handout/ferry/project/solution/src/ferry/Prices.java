package ferry;

class Prices {
    static final int FULL = 10;
}
