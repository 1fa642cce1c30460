package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Histogram;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsEntry;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReportFormat;

/** Statistics, their reports and coverage. */
@Checks("overwrite")
public class StatisticsSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void statistics(@ForAll int n) {
        Statistics.collect(n > 0);
        Claim.check(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void labeledStatistics(@ForAll int n) {
        Statistics.label("sign").collect(n > 0);
        Claim.check(n);
    }

    @Property(tries = 10)
    @StatisticsReport(StatisticsReport.StatisticsReportMode.OFF)
    @Check(rules = "V1")
    void statisticsOff(@ForAll int n) {
        Statistics.collect(n > 0);
        Claim.check(n);
    }

    @Property(tries = 10)
    @StatisticsReport(format = Histogram.class)
    @Check(rules = "V1")
    void histogram(@ForAll int n) {
        Statistics.collect(n % 3);
        Claim.check(n);
    }

    @Property(tries = 10)
    @StatisticsReport(format = Names.class)
    @Check(rules = "V1")
    void ownStatisticsFormat(@ForAll int n) {
        Statistics.collect(n > 0);
        Claim.check(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void statisticsInSeparateClass(@ForAll int n) {
        Signs.count(n);
        Claim.check(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void coverageCount(@ForAll boolean flag) {
        Claim.check(flag);
        Statistics.collect(flag);
        Statistics.coverage(all -> all.check(true).count(count -> count == 1));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void coverageQuery(@ForAll boolean flag) {
        Claim.check(flag);
        Statistics.collect(flag);
        Statistics.coverage(all -> all.checkQuery(row -> row.contains(true)).count(count -> count == 1));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void coveragePattern(@ForAll int n) {
        Claim.check(n);
        Statistics.collect("v" + n);
        Statistics.coverage(all -> all.checkPattern("v.+").count(count -> count > 0));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void claimInCoverage(@ForAll int n) {
        Statistics.collect(Claim.holds(n));
        Statistics.coverage(all -> all.check(true).percentage(share -> share > 99));
    }

    public static class Names implements StatisticsReportFormat {
        @Override
        public List<String> formatReport(List<StatisticsEntry> entries) {
            return entries.stream().map(StatisticsEntry::name).toList();
        }
    }
}
