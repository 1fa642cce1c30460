package post;

import static post.Weights.check;

import org.junit.*;
import org.junit.runner.RunWith;

@RunWith(org.junit.experimental.runners.Enclosed.class)
public class OldRowsTest {
    @RunWith(org.junit.runners.Parameterized.class)
    public static class Rows {
        @org.junit.runners.Parameterized.Parameters(name = "{0} kg") public static Object[] weights() { return new Object[] {1, 2}; }
        @org.junit.runners.Parameterized.Parameter public int kilos;
        @Test public void oldrow() { check(kilos); }
        @Test public void oldrowagain() { check(kilos + 1); }
    }

    public static class Plain {
        @Rule public org.junit.rules.TestName name = new org.junit.rules.TestName();
        @Test(expected = IllegalStateException.class) public void enclosed() { check(3); throw new IllegalStateException(); }
    }
}
