package gossipkit.grading.start;

import gossipkit.grading.cli.Kit;

/** The entry point of {@code gossipkit-grading.jar}. Explains the error if the jar was copied without its libraries. */
public final class Main {

    /** The exit code for a fault of the kit. It is repeated here, since the enum of exit codes may be missing. */
    private static final int FAULT = 4;

    private Main() {}

    public static void main(String[] arguments) {
        try {
            Kit.main(arguments);
        } catch (NoClassDefFoundError missing) {
            String version = Main.class.getPackage().getImplementationVersion();
            if (arguments.length == 1 && arguments[0].equals("--version")) {
                System.out.println("Gossip Kit " + version);
                return;
            }
            System.err.println("kit: the jars of the folder lib are missing beside gossipkit-grading.jar: unpack all of"
                    + " gossip-kit-" + version + ".zip and run its script kit");
            // The launcher sets an offset, to tell the exit codes of the kit from those of a JVM that dies.
            System.exit(FAULT + Integer.getInteger("gossipkit.statusOffset", 0));
        }
    }
}
