package gossipkit.sim;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The data centres (sites) of a simulated cluster, and the network between them.
 *
 * @param all in the order of their members: the first begins with member 1, and each of the others follows without a
 *     gap
 * @param latencyMin the shortest time that a message takes from one site to another
 * @param latencyMax the longest time, at most a day
 * @param loss the probability that a message between sites is lost, in addition to the loss of all messages
 */
public record Sites(List<Site> all, Duration latencyMin, Duration latencyMax, double loss) {

    /** A data centre, with the members from {@code first} to {@code last}. */
    public record Site(String name, int first, int last) {

        /** @throws IllegalArgumentException if it has no member */
        public Site {
            if (last < first) {
                throw new IllegalArgumentException("the site " + name + " has no member");
            }
        }

        /** How many members it has. */
        public int size() {
            return last - first + 1;
        }

        /** The numbers of its members. */
        public List<Integer> members() {
            return IntStream.rangeClosed(first, last).boxed().toList();
        }

        /** Whether the member with that number is here. */
        public boolean has(int node) {
            return node >= first && node <= last;
        }
    }

    /** @throws IllegalArgumentException if the sites have gaps, or the latency or the loss is out of range */
    public Sites {
        all = List.copyOf(all);
        int next = 1;
        for (Site site : all) {
            if (site.first() != next) {
                throw new IllegalArgumentException("the site " + site.name() + " must begin with member " + next);
            }
            next = site.last() + 1;
        }
        SimulationSettings.requireLatency(latencyMin, latencyMax);
        SimulationSettings.requireProbability("loss", loss);
    }

    /** How many members all sites have together. */
    public int members() {
        return all.stream().mapToInt(Site::size).sum();
    }

    /** The site of a member. Throws {@link IllegalArgumentException} if there is no such member. */
    public Site of(int node) {
        for (Site site : all) {
            if (site.has(node)) {
                return site;
            }
        }
        throw new IllegalArgumentException("no site has member " + node);
    }

    /** Whether two members are in different sites. */
    public boolean areApart(int one, int other) {
        return !of(one).has(other);
    }

    /** A copy with another {@link #latencyMin} and {@link #latencyMax}. */
    public Sites withLatency(Duration min, Duration max) {
        return new Sites(all, min, max, loss);
    }

    /** A copy with another {@link #loss}. */
    public Sites withLoss(double value) {
        return new Sites(all, latencyMin, latencyMax, value);
    }
}
