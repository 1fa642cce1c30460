package gossipkit.grading.report.text;

import gossipkit.grading.core.base.KitCommand;

/**
 * How a text looks where it is read. The words say everything without colours.
 *
 * @param coloured whether it has colours
 * @param kit how its commands call the kit
 * @param columns the width that texts and diagrams must fit
 */
public record Paint(boolean coloured, KitCommand kit, int columns) {

    /** For files. */
    public static final Paint PLAIN = new Paint(false, KitCommand.IN_FILES, Integer.MAX_VALUE);

    private static final String ESCAPE = "\u001b[";
    private static final String RESET = ESCAPE + "0m";

    /** For standard output: the commands fit the shell that started the kit. */
    public static Paint onTerminal(boolean coloured) {
        return new Paint(coloured, KitCommand.ON_TERMINAL, Integer.MAX_VALUE);
    }

    public Paint within(int width) {
        return new Paint(coloured, kit, width);
    }

    /** For what is as it should be. */
    public String good(String text) {
        return painted("32", text);
    }

    /** For what is not. */
    public String bad(String text) {
        return painted("31", text);
    }

    /** For what matters less. */
    public String weak(String text) {
        return painted("2", text);
    }

    /** For what matters most. */
    public String strong(String text) {
        return painted("1", text);
    }

    private String painted(String code, String text) {
        return !coloured || text.isEmpty() ? text : ESCAPE + code + "m" + text + RESET;
    }
}
