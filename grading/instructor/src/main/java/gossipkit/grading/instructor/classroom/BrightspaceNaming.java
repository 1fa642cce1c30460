package gossipkit.grading.instructor.classroom;

import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code 4711-880 - Ada Byron - Mar 1, 2027 1022 AM}, and the file after it in a download without folders. */
final class BrightspaceNaming implements Naming {

    private static final Pattern ATTEMPT =
            Pattern.compile("(?s)(?<id>\\d+)-\\d+ - (?<name>.+?) ?- (?<time>[^-]+\\d{4} \\d[^-]+)( - (?<file>.+))?");

    @Override
    public Optional<DownloadName> read(String entry) {
        Matcher parts = ATTEMPT.matcher(entry);
        Optional<LocalDateTime> time = parts.matches() ? PlatformDate.in(parts.group("time")) : Optional.empty();
        return time.map(any -> DownloadName.of(Platform.BRIGHTSPACE, parts, new DownloadName.Attempt("", time, false)));
    }

    @Override
    public boolean isIndex(String entry) {
        return entry.equals("index.html");
    }
}
