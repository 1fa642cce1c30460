package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.Harmless;
import java.util.List;
import java.util.regex.Pattern;

/** Git could not do its work on one repository. The message gives the cause in one line, without credentials. */
final class GitFailure extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int CHARS_MAX = 300;

    private static final Pattern COMPLAINT =
            Pattern.compile("(?i)^(fatal|error|ssh): |rejected|denied|not found|host key|could not be found");
    private static final Pattern NEEDS_PASSWORD =
            Pattern.compile("could not read (Username|Password)|unable to get password");
    private static final Pattern REFUSED = Pattern.compile("Authentication failed|Permission denied \\(|error: 40[13]");
    private static final Pattern MISSING =
            Pattern.compile("(?i)repository.* not found|could not be found|not appear to be a git rep|not exported");

    private final boolean timeout;

    GitFailure(String cause) {
        this(cause, false);
    }

    private GitFailure(String cause, boolean timeout) {
        super(cause);
        this.timeout = timeout;
    }

    static GitFailure timeout(String cause) {
        return new GitFailure(cause, true);
    }

    /** Explains what git has printed on standard error, and quotes the first complaint in it. */
    static GitFailure of(int exitCode, String errors) {
        List<String> lines = RemoteUrl.withoutCredentials(errors)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        if (lines.isEmpty()) {
            return new GitFailure("git ended with exit code " + exitCode);
        }
        String complaint =
                lines.stream().filter(COMPLAINT.asPredicate()).findFirst().orElse(lines.getLast());
        return new GitFailure(causeIn(errors) + " (" + Harmless.line(complaint.strip(), CHARS_MAX) + ")");
    }

    private static String causeIn(String errors) {
        if (errors.contains("Host key verification failed")) {
            return "ssh does not trust the host's key: connect once with ssh, and check it";
        }
        if (NEEDS_PASSWORD.matcher(errors).find()) {
            return "the server asks for a password: give git a credential helper, or use an ssh key";
        }
        if (REFUSED.matcher(errors).find()) {
            return "the server refuses your credentials";
        }
        if (errors.contains("[remote rejected]")) {
            return "the server rejects the push";
        }
        return MISSING.matcher(errors).find() ? "the repository does not exist, or you may not read it" : "git failed";
    }

    boolean isTimeout() {
        return timeout;
    }
}
