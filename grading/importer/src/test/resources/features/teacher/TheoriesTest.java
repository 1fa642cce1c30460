package post;

import static post.Weights.check;

import org.junit.*;
import org.junit.runner.RunWith;

@RunWith(org.junit.experimental.theories.Theories.class)
public class TheoriesTest {
    @org.junit.experimental.theories.DataPoints public static int[] weights = {1, 2, 3};
    @org.junit.experimental.theories.Theory public void theory(int kilos) { Assume.assumeTrue(kilos > 1); check(kilos); }
    @Test public void besidetheory() { check(1); }
}
