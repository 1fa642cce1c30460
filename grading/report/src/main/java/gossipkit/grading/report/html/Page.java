package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import java.util.Base64;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the layout needs to know of a page. Nothing that a submission says may be in its style or script.
 *
 * @param title for the browser's tab
 * @param style CSS, not escaped
 * @param script JavaScript, not escaped; no other script runs on the page
 * @param served whether it comes from a server, which it may ask for more
 */
public record Page(String title, String style, String script, boolean served) {

    /** @throws IllegalArgumentException if the style or the script would end before its end */
    public Page {
        requireNoEnd(style, "</style");
        requireNoEnd(script, "</script");
    }

    /** A page with the shared style and script. */
    public static Page of(String title) {
        return new Page(title, read("page.css"), read("page.js"), false);
    }

    /** The same with the rules of those files after the shared ones. */
    public Page withStyle(String... files) {
        return new Page(title, style + read(files), script, served);
    }

    /** The same with the statements of those files after the shared ones. */
    public Page withScript(String... files) {
        return new Page(title, style, script + read(files), served);
    }

    /** The same for a server to hand out. */
    public Page fromServer() {
        return new Page(title, style, script, true);
    }

    /**
     * The Content-Security-Policy: nothing is loaded, nothing is sent but to the server of the page, if it has one, and
     * the one script that runs is this one.
     */
    public String policy() {
        return "default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-"
                + Base64.getEncoder().encodeToString(new Sha256().add(script).bytes())
                + "'; connect-src " + (served ? "'self'" : "'none'")
                + "; img-src data:; base-uri 'none'; form-action 'none'";
    }

    /** Styles and scripts are files among the resources of this package. */
    private static String read(String... files) {
        return Stream.of(files).map(file -> Resource.text(Page.class, file)).collect(Collectors.joining());
    }

    private static void requireNoEnd(String text, String end) {
        if (text.toLowerCase(Locale.ROOT).contains(end)) {
            throw new IllegalArgumentException(end + " is in the text that it ends");
        }
    }
}
