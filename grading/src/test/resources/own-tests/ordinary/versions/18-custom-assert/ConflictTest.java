package gossipkit.exercise.versions;

import static gossipkit.exercise.versions.RegisterAssert.assertThat;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import org.junit.jupiter.api.Test;
class ConflictTest {
    @Test void siblings() {
        Register r = new VersionedRegister("a");
        Context ann = r.write(Context.empty(), Bytes.utf8("trip"));
        r.write(Context.empty(), Bytes.utf8("train"));
        r.write(ann, Bytes.utf8("hotel"));
        assertThat(r).holds("hotel", "train");
    }
}
