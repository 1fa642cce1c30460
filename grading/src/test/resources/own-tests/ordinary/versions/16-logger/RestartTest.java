package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.util.List;
import java.util.logging.*;
import org.junit.jupiter.api.Test;
class RestartTest {
    private static final Logger LOG = Logger.getLogger(RestartTest.class.getName());
    @Test void restart() throws Exception {
        Register a = new VersionedRegister("a");
        a.write(Context.empty(), Bytes.parse("01"));
        RegisterState saved = a.state();
        LOG.info("saved " + saved);
        a = new VersionedRegister("a");
        a.merge(saved);
        a.write(Context.empty(), Bytes.parse("02"));
        LOG.log(Level.FINE, "now {0}", a.state());
        assertIterableEquals(List.of(Bytes.parse("01"), Bytes.parse("02")), a.read().values());
    }
}
