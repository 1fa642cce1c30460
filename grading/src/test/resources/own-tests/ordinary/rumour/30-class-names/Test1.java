package gossipkit.exercise.rumour;

import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
public class Test1 {
    @Test
    public void known() throws InterruptedException {
        RumourProtocol r = new RumourProtocol(new RumourSettings(3, 3, 3, 10), java.util.random.RandomGenerator.getDefault(), InstantSource.system());
        Rumour x = new Rumour("x", Instant.MAX, "x");
        r.publish(x);
        Thread.sleep(5);
        List<RumourAction> out = r.handleMessage(new Address("localhost", 8080), new RumourMessage.Push(Arrays.asList(x, new Rumour("y", Instant.MAX, "y"))));
        ArrayList<String> names = new ArrayList<String>();
        for (int i = 0; i < out.size(); i++) { System.out.println(out.get(i)); names.add(out.get(i).getClass().getSimpleName()); }
        Collections.sort(names);
        Assertions.assertArrayEquals(new String[] {"Deliver", "Send"}, names.toArray());
        Assertions.assertTrue(out.toString().contains("Known[x]"));
    }
}
