package post;

public class ThreeTest extends junit.framework.TestCase {
    public static junit.framework.Test suite() { return new junit.extensions.TestSetup(new junit.framework.TestSuite(ThreeTest.class)); }
    public void testone() { Weights.check(1); }
    public void testthree() { Weights.check(3); }
}
