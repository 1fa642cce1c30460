package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.UsageError;
import java.util.regex.Pattern;

/** The URL of each repository, with a placeholder for a login or a team. */
public final class UrlPattern {

    private static final String LOGIN = "{login}";
    private static final String TEAM = "{team}";

    /** Excludes options, other folders, and "alice.git", for which git would find the repository of alice. */
    private static final Pattern SAFE_NAME = Pattern.compile("(?i)(?!.*(\\.\\.|\\.git$|\\.$))\\w[\\w.-]*");

    private final String text;

    /** @throws UsageError unless the URL has one kind of placeholder, and only in its path */
    public UrlPattern(String text) {
        this.text = text;
        if (text.contains(LOGIN) == text.contains(TEAM) || filled("name").matches(".*[{}].*")) {
            throw new UsageError("--from needs either " + LOGIN + " or " + TEAM + ", and no other braces, as in --from"
                    + " \"git@host:ds/swim-" + LOGIN + ".git\"");
        }
        RemoteUrl url = RemoteUrl.of(text);
        String beforePath =
                url.toString().substring(0, Math.max(0, url.toString().lastIndexOf(url.path())));
        if (!url.path().contains(placeholder()) || beforePath.contains(placeholder())) {
            throw new UsageError("--from may have " + placeholder() + " only in the repository's path, and not in the"
                    + " host or the user");
        }
    }

    public boolean isOfTeams() {
        return text.contains(TEAM);
    }

    static boolean accepts(String name) {
        return SAFE_NAME.matcher(name).matches();
    }

    /** @param name one that this class {@link #accepts} */
    RemoteUrl urlOf(String name) {
        return RemoteUrl.of(filled(name));
    }

    private String filled(String name) {
        return text.replace(placeholder(), name);
    }

    private String placeholder() {
        return isOfTeams() ? TEAM : LOGIN;
    }
}
