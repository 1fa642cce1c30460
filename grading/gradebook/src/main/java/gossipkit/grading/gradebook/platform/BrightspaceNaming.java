package gossipkit.grading.gradebook.platform;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses names in a Brightspace download: {@code 4711-880 - Ada Byron - Mar 1, 2027 1022 AM}, perhaps with a file. */
final class BrightspaceNaming implements DownloadNaming {

    private static final Pattern ATTEMPT =
            Pattern.compile("(?s)(?<id>\\d+)-\\d+ - (?<name>.+?) ?- (?<time>[^-]+\\d{4} \\d[^-]+)( - (?<file>.+))?");

    /** Some universities put the login or the student number before or after the name. */
    private static final List<Pattern> WITH_LOGIN = List.of(
            Pattern.compile("\\(?(?<login>[^ ()]+)\\)?(?: -)? (?<name>.+)"),
            Pattern.compile("(?<name>.+?)(?: -)? \\(?(?<login>[^ ()]+)\\)?"));

    @Override
    public Optional<DownloadName> read(String entry) {
        Matcher parts = ATTEMPT.matcher(entry);
        Optional<LocalDateTime> time = parts.matches() ? PlatformDate.in(parts.group("time")) : Optional.empty();
        return time.map(
                any -> DownloadName.of(LearningPlatform.BRIGHTSPACE, parts, new DownloadName.Attempt("", time, false)));
    }

    @Override
    public Optional<NameMatch> authorOf(DownloadName entry, Roster roster) {
        String nameWithLogin = entry.learner();
        if (!roster.withDownloadName(nameWithLogin).isEmpty()
                || !roster.teams().named(nameWithLogin).isEmpty()) {
            return Optional.empty();
        }
        return WITH_LOGIN.stream()
                .map(form -> form.matcher(nameWithLogin))
                .filter(Matcher::matches)
                .flatMap(parts -> authorOf(parts.group("name"), parts.group("login"), roster).stream())
                .findFirst();
    }

    private static Optional<NameMatch> authorOf(String name, String login, Roster roster) {
        List<Learner> named = roster.withDownloadName(name);
        List<Learner> agreeing = roster.withLogin(login).stream()
                .filter(owner -> named.isEmpty() ? owner.answersTo(name) : named.contains(owner))
                .toList();
        // A roster without numeric ids cannot contradict a number. An unknown word may be part of another name.
        boolean ignoresNumber =
                login.matches("\\d+") && roster.learners().stream().noneMatch(Learner::hasNumber);
        return Optional.of(NameMatch.of(ignoresNumber ? named : agreeing)).filter(NameMatch::isSure);
    }

    @Override
    public boolean isIndex(String entry) {
        return entry.equals("index.html");
    }
}
