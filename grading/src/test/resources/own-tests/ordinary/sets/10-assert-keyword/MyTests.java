package gossipkit.exercise.sets;

import org.junit.jupiter.api.Test;
public class MyTests {
    @Test public void test1() {
        ReplicatedSet s = new ReplicatedSet("a");
        s.add("a"); s.add("a"); s.remove("a");
        assert s.elements().size() == 0 : "still there";
        s.decrement();
        assert s.counter() == -1;
    }
    @Test public void test2() {
        ReplicatedSet s = new ReplicatedSet("a");
        s.add("a");
        java.util.Set<String> e = s.elements();
        try { e.clear(); } catch (UnsupportedOperationException ex) { ex.printStackTrace(); }
        assert s.elements().contains("a");
    }
    public static void main(String[] args) { new MyTests().test1(); System.out.println("ok"); }
}
