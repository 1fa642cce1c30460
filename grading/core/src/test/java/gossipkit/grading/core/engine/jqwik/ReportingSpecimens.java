package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Report;
import net.jqwik.api.Reporter;
import net.jqwik.api.Reporting;
import net.jqwik.api.footnotes.EnableFootnotes;
import net.jqwik.api.footnotes.Footnotes;

/** Reports and footnotes. */
@Checks("overwrite")
public class ReportingSpecimens {

    @Property(tries = 10)
    @Report(Reporting.GENERATED)
    @Check(rules = "V1")
    void reportGenerated(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Report(Reporting.FALSIFIED)
    @Check(rules = "V1")
    void reportFalsified(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void reporter(Reporter reporter, @ForAll int n) {
        reporter.publishValue("written", "v" + n);
        Claim.check(n);
    }

    @Property(tries = 10)
    @EnableFootnotes
    @Check(rules = "V1")
    void footnote(@ForAll int n, Footnotes notes) {
        notes.addFootnote("wrote " + n);
        Claim.check(n);
    }

    @Property(tries = 10)
    @EnableFootnotes
    @Check(rules = "V1")
    void footnoteAfterFailure(@ForAll int n, Footnotes notes) {
        notes.addAfterFailure(() -> "wrote " + n);
        Claim.check(n);
    }
}
