package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import java.util.Random;

/** My own tests, run from the IDE. */
public class MyTests {
    static int passed = 0, failed = 0;

    static void check(String name, boolean ok) {
        if (ok) passed++; else failed++;
        System.out.println((ok ? "✓ " : "✗ ") + name);
    }

    public static void main(String[] args) throws Exception {
        long start = System.currentTimeMillis();
        Random rnd = new Random();
        VersionedRegister a = new VersionedRegister("a");
        for (int i = 0; i < 10; i++) a.write(Context.empty(), Bytes.utf8("v" + rnd.nextInt(100)));
        check("siblings", a.read().values().size() == 10);
        System.out.println(passed + " passed in " + (System.currentTimeMillis() - start) + " ms");
        if (failed > 0) System.exit(1);
    }
}
