package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.FilenameUtils;

/** Where a repository is: a URL, git's short form {@code host:path}, or a folder. It prints without credentials. */
public final class RemoteUrl {

    private static final Pattern WITH_SCHEME =
            Pattern.compile("(?<scheme>[\\w+.:-]+://)(?:(?<user>[^/]*)@)?(?<host>[^/]*)(?<path>.*)", Pattern.DOTALL);

    /** As in git, a colon before the first slash ends a host, unless it ends a drive of Windows. */
    private static final Pattern SHORT_FORM = Pattern.compile("(?:[^/\\\\:\\[]|\\[[^]]*])+:(?<path>.*)");

    private static final Pattern ANY_CREDENTIALS = Pattern.compile("(?<=://)[^/\\s]*@");

    private final String text;
    private final String shown;
    private final String path;

    private RemoteUrl(String text, String shown, String path) {
        this.text = text;
        this.shown = shown;
        this.path = path;
    }

    /**
     * A folder becomes absolute, so that a later run finds it from anywhere.
     *
     * @throws UsageError if the credentials cannot be told from the rest
     */
    public static RemoteUrl of(String text) {
        if (text.isBlank()) {
            throw new UsageError("the URL of a repository is empty");
        }
        Matcher url = WITH_SCHEME.matcher(text);
        if (url.matches()) {
            return withScheme(url);
        }
        Matcher shortForm = SHORT_FORM.matcher(text);
        boolean hasDrive = OperatingSystem.WINDOWS.isCurrent() && text.matches("[A-Za-z]:.*");
        if (shortForm.matches() && !hasDrive) {
            requirePlain(shortForm.group("path"));
            return new RemoteUrl(text, text, shortForm.group("path"));
        }
        // The quotes around a placeholder keep the shell from expanding the tilde.
        Path folder =
                text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
        String absolute = folder.toAbsolutePath().normalize().toString();
        return new RemoteUrl(absolute, absolute, FilenameUtils.separatorsToUnix(absolute));
    }

    private static RemoteUrl withScheme(Matcher url) {
        String scheme = url.group("scheme");
        if (!scheme.equals("file://")) {
            requirePlain(url.group("host") + url.group("path"));
        }
        // For ssh the user is an account such as "git". Anywhere else it may be a token.
        String user = url.group("user") != null && scheme.contains("ssh")
                ? url.group("user").split(":", 2)[0] + "@"
                : "";
        return new RemoteUrl(url.group(), scheme + user + url.group("host") + url.group("path"), url.group("path"));
    }

    private static void requirePlain(String afterUser) {
        if (afterUser.matches("(?s).*[@?#].*")) {
            throw new UsageError("a URL has @, ? or # in its path, so a part of it may be a password. Leave the"
                    + " password to git's credential helper, or write these characters and each / in it as %40, %3F,"
                    + " %23 and %2F");
        }
    }

    /** With credentials, so never to be printed or stored. */
    String forGit() {
        return text;
    }

    boolean hasPassword() {
        Matcher url = WITH_SCHEME.matcher(text);
        return url.matches() && url.group("user") != null && url.group("user").contains(":");
    }

    /** Identifies the repository, whether it is reached by ssh or by HTTPS. */
    String path() {
        return path.replaceAll("^/+|/*(\\.git)?/*$", "");
    }

    /** A message of git without the user and password of any URL, since the user's settings may rewrite URLs. */
    static String withoutCredentials(String message) {
        return ANY_CREDENTIALS.matcher(message).replaceAll("");
    }

    @Override
    public String toString() {
        return shown;
    }
}
