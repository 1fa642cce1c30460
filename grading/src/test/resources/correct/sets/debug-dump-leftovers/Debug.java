package gossipkit.exercise.sets;

import java.io.*;
import java.util.*;

class Debug {
    static final boolean ON = false;
    private static final PrintStream OUT = System.err;

    static void log(String format, Object... args) {
        if (ON) OUT.println(new Date() + " " + String.format(format, args));
    }

    static void dump(Object o) {
        try (PrintWriter w = new PrintWriter(new FileWriter("debug.txt", true))) {
            w.println(o);
        } catch (IOException e) {
            e.printStackTrace();
        }
    }
}
