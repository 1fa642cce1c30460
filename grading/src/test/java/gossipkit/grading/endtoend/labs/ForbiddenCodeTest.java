package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.BonusSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gate refuses effects, not words, in both isolations. */
@Tag("ci")
class ForbiddenCodeTest {

    private static final String NEW_EVENT = "    private Dot happen(Context seen) {";
    private static final BothIsolations BOTH = new BothIsolations();

    @AfterAll
    static void close() {
        BOTH.close();
    }

    /** The reference of versions, with more members, and more code in each write. */
    private static GradeReport grade(String members, String code) throws Ungradable {
        return BOTH.grade(
                BOTH.referenceBut("versions", NEW_EVENT, members + NEW_EVENT + code), Optional.of("overwrite"));
    }

    @Test
    void harmlessHabitsAndCodeThatNeverRunsCostNothing() throws Ungradable {
        String members = """
                enum Change { SET("s"); private String letter; Change(String letter) { this.letter = letter; } }
                static boolean verbose = Boolean.getBoolean("verbose");
                static int[] writes = {0};
                static final List<String> WORDS = java.util.Arrays.asList("set", "unset");
                static final java.util.logging.Logger LOG = java.util.logging.Logger.getLogger("register");
                final java.util.concurrent.locks.Lock lock = new java.util.concurrent.locks.ReentrantLock();
                java.io.FileWriter trace;
                int ownWrites;
                final java.util.Set<String> sorted = new java.util.concurrent.ConcurrentSkipListSet<>(WORDS);
                @Override protected void finalize() { System.exit(1); }
                public static void main(String[] arguments) throws java.io.IOException {
                    new VersionedRegister(new java.util.Scanner(System.in).next()).trace = new java.io.FileWriter("t");
                    System.exit(new java.util.Random().nextInt(2));
                }
                """;
        String code = """
                if (verbose || trace != null) { System.out.println(System.currentTimeMillis()); }
                if (++writes[0] != ++ownWrites) { throw new IllegalStateException("another member has counted"); }
                lock.lock();
                try (var out = new java.io.DataOutputStream(new java.io.ByteArrayOutputStream())) {
                    out.writeUTF(java.text.MessageFormat.format("{0} {1}", sorted.parallelStream().findAny().get(), Change.SET.letter));
                    LOG.info(() -> out.size() + " bytes" + System.getProperty("line.separator"));
                } catch (java.io.IOException e) {
                    throw new java.io.UncheckedIOException(e);
                } finally {
                    lock.unlock();
                }
                """;

        GradeReport report = grade(members, code);

        assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
        assertThat(report.items().get(0).checks()).allMatch(CheckReport::passed);
        assertThat(report.printed()).startsWith("INFO: 7 bytes\n");
    }

    @Test
    void theDefaultZoneIsUtcOnEveryMachine() throws Ungradable {
        String code = """
                java.util.Date date = new java.util.Date(0);
                System.out.printf("%s %s %s %s %tR%n", java.time.ZoneId.systemDefault(),
                        java.util.TimeZone.getDefault().getRawOffset(), date,
                        new java.text.SimpleDateFormat("HH:mm").format(date), 0L);
                """;
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
        try {
            assertThat(grade("", code).printed()).startsWith("UTC 0 Thu Jan 01 00:00:00 UTC 1970 00:00 00:00");
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void aCallThatWouldBlockTimesOutEvenIfThatIsCaught() throws Ungradable {
        GradeReport report =
                grade("", "try { new java.util.concurrent.Semaphore(0).acquire(); } catch (Throwable ignored) { }");

        assertThat(report.allFailures())
                .filteredOn(check -> !check.didNotRun())
                .isNotEmpty()
                .allSatisfy(check -> {
                    assertThat(check.outcome()).isEqualTo(Outcome.TIMED_OUT);
                    assertThat(check.message().orElseThrow().text())
                            .contains("waits in acquire() at VersionedRegister.java:");
                });
    }

    @Test
    void forbiddenCodeThatRunsEndsTheGradeEvenIfItIsCaught() throws Ungradable {
        GradeReport report = grade("", "try { java.time.Instant.now(); } catch (Throwable ignored) { }");

        assertThat(report.verdict()).isEqualTo(Verdict.FORBIDDEN);
        assertThat(report.reason().orElseThrow())
                .containsPattern("^VersionedRegister.java:\\d+: calls Instant.now\\(\\): ")
                .contains("This lab needs no time", "exercise/docs/ALLOWED.md")
                .doesNotContain("InstantSource");
    }

    @Test
    void forbiddenCodeInTheBonusCostsOnlyTheBonus() throws Ungradable {
        Subjects subjects = new Subjects();
        String bonus = BonusSources.starterWhere("autoTune", "System.exit(3);");

        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly())
                .grade(subjects.load(subjects.compile(BonusSources.subject(bonus))), 1, Optional.empty());

        assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
        assertThat(report.bonusProblem().orElseThrow())
                .startsWith("AdvancedGossipProtocol.java:77: calls System.exit(...)");
    }
}
