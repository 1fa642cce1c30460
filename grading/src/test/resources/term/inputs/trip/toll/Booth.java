package trip.toll;

public class Booth {
    public int fee(int axles) {
        return axles + 5;
    }
}
