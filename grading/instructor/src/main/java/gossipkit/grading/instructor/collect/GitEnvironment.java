package gossipkit.grading.instructor.collect;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** The environment in which git has the user's settings and credentials, but can ask no questions. */
final class GitEnvironment {

    /** Git's variables for settings and connections. Its others could lead to another repository, or log secrets. */
    private static final Pattern KEPT =
            Pattern.compile("GIT_(CONFIG_.*|SSH.*|SSL_.*|PROXY_.*|HTTP_.*|EXEC_PATH|ALLOW_PROTOCOL)");

    private static final Pattern FIRST_WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");

    private GitEnvironment() {}

    static Map<String, String> of(Map<String, String> user) {
        Map<String, String> variables = new HashMap<>(user);
        variables
                .keySet()
                .removeIf(name -> name.startsWith("GIT_") && !KEPT.matcher(name).matches());
        variables.put("GIT_TERMINAL_PROMPT", "0");
        variables.put("GCM_INTERACTIVE", "never");
        // An ssh inside the user's own script gets no option from us. This sends its questions to a program that fails.
        variables.put("SSH_ASKPASS", "false");
        variables.put("SSH_ASKPASS_REQUIRE", "force");
        // GitFailure reads git's messages.
        variables.put("LANGUAGE", "en");
        return variables;
    }

    /**
     * Adds the option against questions to the ssh command that git would choose.
     *
     * @param configured the setting {@code core.sshCommand}, or empty
     */
    static Map<String, String> withBatchSsh(Map<String, String> variables, String configured) {
        String program = variables.getOrDefault("GIT_SSH", "ssh");
        String command = Stream.of(variables.getOrDefault("GIT_SSH_COMMAND", ""), configured)
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("'" + program.replace("'", "'\\''") + "'");
        Map<String, String> all = new HashMap<>(variables);
        all.put("GIT_SSH_COMMAND", command + batchOptionOf(command));
        return all;
    }

    private static String batchOptionOf(String command) {
        String program =
                FIRST_WORD.matcher(command).results().findFirst().orElseThrow().group();
        return switch (FilenameUtils.getName(program).toLowerCase(Locale.ROOT).replaceAll("[\"']|\\.exe", "")) {
            case "ssh" -> " -o BatchMode=yes";
            case "plink" -> " -batch";
            default -> "";
        };
    }
}
