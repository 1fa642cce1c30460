package trip.road;

public class Route {
    public int thereAndBack(int kilometres) {
        return kilometres * 2;
    }
}
