package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.Harmless;
import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses the names of data centres (sites) in the option {@code --sites} and in the faults of a scenario. */
final class SiteListParser {

    /** The animation draws each site as a ring, and more rings would be too small. */
    private static final int SITES_MAX = 12;

    private static final int TEXT_CHARS_MAX = 60;
    private static final Pattern NAME = Pattern.compile("(?!node[0-9])[A-Za-z][A-Za-z0-9_-]{0,19}");
    private static final Pattern MEMBER_OR_SITE = Pattern.compile("[^/,|]+");

    private SiteListParser() {}

    /**
     * Reads {@code east=10,west=10}, or {@code east,west} to share the members evenly.
     *
     * @param members how many there are to share, if the text gives no sizes
     * @throws IllegalArgumentException if it is not a list of sites
     */
    static List<Site> parse(String text, int members) {
        String[] parts = text.split(",", -1);
        if (parts.length < 2 || parts.length > SITES_MAX) {
            throw new IllegalArgumentException("name 2 to " + SITES_MAX + " sites, such as east=10,west=10");
        }
        List<Site> sites = new ArrayList<>();
        int first = 1;
        for (String part : parts) {
            String[] nameAndSize = part.split("=", 2);
            String name = requireNewName(nameAndSize[0].strip(), sites);
            if (nameAndSize.length == 1 && text.contains("=")) {
                throw new IllegalArgumentException(name + " has no size: give one for every site, or for none");
            }
            // Without sizes, the first sites each get one of the members that an even split leaves over.
            int size = nameAndSize.length == 2
                    ? Quantities.whole(nameAndSize[1].strip())
                    : (members + parts.length - 1 - sites.size()) / parts.length;
            sites.add(new Site(name, first, first + size - 1));
            first += size;
            if (first - 1 > Scenario.MEMBERS_MAX) {
                throw new IllegalArgumentException("too many members: at most " + Scenario.MEMBERS_MAX + " in all");
            }
        }
        return sites;
    }

    /** Expands {@code east@5s} to {@code node1-node10@5s}. An unknown site is an {@link IllegalArgumentException}. */
    static String expand(String fault, Optional<Sites> sites) {
        if (sites.isEmpty() || !fault.contains("@")) {
            return fault;
        }
        int at = fault.lastIndexOf('@');
        String targets = MEMBER_OR_SITE
                .matcher(fault.substring(0, at))
                .replaceAll(part -> Matcher.quoteReplacement(membersOf(part.group(), sites.get())));
        return targets + fault.substring(at);
    }

    private static String membersOf(String word, Sites sites) {
        if (!NAME.matcher(word).matches()) {
            return word;
        }
        return sites.all().stream()
                .filter(site -> site.name().equals(word))
                .findFirst()
                .map(site -> "node" + site.first() + "-node" + site.last())
                .orElseThrow(() -> new IllegalArgumentException("there is no site '" + word + "'; choose from "
                        + sites.all().stream().map(Site::name).collect(Collectors.joining(", "))));
    }

    private static String requireNewName(String name, List<Site> earlier) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + Harmless.line(name, TEXT_CHARS_MAX)
                    + "' cannot be the name of a site: begin with a letter, use up to 20 letters, digits, - and _,"
                    + " and do not name it like a member");
        }
        if (earlier.stream().anyMatch(site -> site.name().equals(name))) {
            throw new IllegalArgumentException("two sites are called " + name);
        }
        return name;
    }
}
