package gossipkit.exercise.seal;

import java.nio.file.*;
public class Scratch {
    public static void main(String[] args) throws Exception { Files.writeString(Path.of("out.txt"), new java.util.Scanner(System.in).nextLine()); System.exit(0); }
}
