package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.CourseSettingsTest;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CourseInstructionsTest {

    private static List<Lab> labs() {
        return Labs.all();
    }

    private static String original(Lab lab, String name) {
        return TextFile.read(KitFolder.find().instructions(lab).resolve(name));
    }

    private static String page(Lab card, String name, String settings) {
        Lab lab = CourseSettingsTest.set(card.id(), "name: <b>DS</b> $1\nlabs: {" + card + ": {" + settings + "}}");
        return new CourseInstructions(lab, card).page(name, original(card, name));
    }

    @ParameterizedTest
    @MethodSource("labs")
    void withoutACourseAPageGetsOnlyTheRulesForTheMark(Lab lab) {
        String readme = original(lab, "README.md");
        String rules = "\n\n> - If your work does not pass, its score counts as at most 69 of 100"
                + "\n> - The untouched starter counts as 0";

        assertThat(new CourseInstructions(lab, lab).page("README.md", readme))
                .isEqualTo(readme.replaceFirst("\\n", rules + "\n"));
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theInstructionsOfEachLabTellWhatTheCourseSets(Lab card) {
        Item first = card.items().get(0);
        Item second = card.items().get(1);
        int both = first.points().add(second.points()).intValueExact();

        String page = page(
                card,
                "README.md",
                "guarantees: no, classicMistakes: [], passMark: 41, deadline: 2027-03-01, points: {%s: 0, %s: %d}"
                        .formatted(first.id(), second.id(), both));

        assertThat(page)
                .contains("Course: **\\<b\\>DS\\</b\\> \\$1**", "Deadline: **2027-03-01**")
                .contains("### Task 1: " + first.id() + " (0 points)\n\n> This task is not graded")
                .contains("### Task 2: " + second.id() + " (" + both + " points)")
                .contains("| 2 | `" + second.id() + "` | " + second.category() + " | " + both + " |")
                .contains("To pass, you need 41 points.", "Guarantees\n\n> In your course, the guarantees are not")
                .contains("classic mistakes\n\n> Classic mistakes that do not count")
                .doesNotContain(card.passMark() + " points", first.id() + "-" + first.points() + "-points");
    }

    @Test
    void theInstructionsStateHowTheFinalMarkComesAbout() {
        String settings = "deadline: 2027-03-01, late: {perDay: 5%, grace: 1h, maxDays: 2},"
                + " parts: {code: 80, essay: 20}, maxIfNotPassed: 45";

        assertThat(page(Labs.flagship(), "README.md", settings))
                .contains("costs 5 % of", "up to 60 min", "after day 2", "code 80, essay 20", "at most 45 of 100");
        assertThat(page(Labs.flagship(), "README.fr.md", settings)).contains("coûte 5 %", "au plus 45 sur 100");
    }

    @Test
    void thePagesNameTheJavaRelease() {
        Lab lab = Labs.flagship().with(JavaRelease.JAVA_21);
        for (String name : List.of("README.md", "README.fr.md")) {
            assertThat(new CourseInstructions(lab, lab).page(name, original(lab, name)))
                    .contains("> - Java 21")
                    .containsPattern("(Use|Utilisez) Java 21");
        }
    }

    @Test
    void theFrenchPageAndItsLinksFollow() {
        String page = page(Labs.flagship(), "README.fr.md", "passMark: 60, points: {leave: 0, probe_cycle: 15}");

        assertThat(page)
                .contains("### Tâche 2 : probe_cycle (15 points)", "#tâche-2--probe_cycle-15-points", "faut 60 points")
                .contains("Cette tâche n'est pas notée")
                .doesNotContain("probe_cycle-10-points");
    }

    @ParameterizedTest
    @MethodSource("labs")
    void whicheverTaskIsDroppedThePageDemandsOnlyWhatCounts(Lab card) {
        List<Item> tasks = card.exercise().items();
        for (Item task : tasks) {
            Item heir = tasks.get((tasks.indexOf(task) + 1) % tasks.size());
            String points = "points: {%s: 0, %s: %s}"
                    .formatted(task.id(), heir.id(), task.points().add(heir.points()));
            String page = page(card, "README.md", points).replaceAll("\\s+", " ");
            MatchResult needed = Pattern.compile("# Guarantees .*?[Tt]asks (\\d) to (\\d)")
                    .matcher(page)
                    .results()
                    .findFirst()
                    .orElseThrow();
            int number = Integer.parseInt(task.task());
            boolean waived = number >= Integer.parseInt(needed.group(1)) && number <= Integer.parseInt(needed.group(2));

            assertThat(page.contains("the guarantees are not checked"))
                    .as(points)
                    .isEqualTo(waived);
            assertThat(waived && page.contains("but you do not pass"))
                    .as(points)
                    .isFalse();
            assertThat(page.contains("With any one of these"))
                    .as(points)
                    .isNotEqualTo(page.contains("mistakes that do not count"));
        }
    }

    @ParameterizedTest
    @CsvSource({"README.md, D and E count, write it to pass", "README.fr.md, D et E comptent, écrivez-la pour réussir"})
    void bothLanguagesFollowWhatCounts(String name, String mistakes, String needed) {
        Lab swim = Labs.flagship();

        assertThat(page(swim, name, "points: {leave: 0, refutation: 20}")).contains(mistakes, "more hints");
        assertThat(page(swim, name, "points: {fanout_limit: 0, refutation: 25}, hints: 0"))
                .contains("(A, B, C, F)")
                .containsPattern("sympt(om|ôme)\\.\n\n\\|")
                .doesNotContain(mistakes, "more hints");
        assertThat(page(swim, name, "points: {ping_ack: 0, refutation: 25}, guarantees: yes"))
                .contains(needed);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theInstructionsOfEachLabSayThatRulesEarnNothing(Lab card) {
        assertThat(page(card, "README.md", "rules: false"))
                .containsPattern("Marking\n\n> In your course, a task has all its points")
                .doesNotContain("lead to 100", "Rules that count", "for 100 points");
    }

    @Test
    void theFirstPageHasThePointsOfTheCourseAndPromisesNoPassAtAnotherMark() {
        assertThat(page(Labs.flagship(), "README.md", "passMark: 95, points: {bootstrap: 8, leave: 2}"))
                .contains("| 1 `bootstrap` | 8 |", "| 9 `leave` | 2 |")
                .doesNotContain("enough to pass");
        assertThat(page(Labs.flagship(), "README.fr.md", "rules: false")).contains("ne rapportent pas de points");
    }

    @ParameterizedTest
    @CsvSource({"swim, page, 2 to 3", "swim, false, 2 to 3", "rumour, false, 2"})
    void aShortLabHasItsOwnHoursAndNeitherGuideNorClaimsAboutAllRules(String id, String rules, String hours) {
        Lab card = Labs.whole(id);

        assertThat(page(card, "README.md", "rules: " + rules))
                .contains("Time (estimated): " + hours + " hours")
                .doesNotContain("GUIDE.md", "hours for 100 points");
        assertThat(page(card, "GUIDE.md", "rules: " + rules)).contains("you will not get the reports on this page");
        assertThat(page(card, "DEBRIEF.md", "rules: " + rules)).doesNotContain("keeps all rules");
    }

    @Test
    void theFrenchPageOfAShortLabHasItsHoursAndNoGuide() {
        assertThat(page(Labs.flagship(), "README.fr.md", "rules: page"))
                .contains("Durée (estimée) : 2 à 3 heures", "Cette page suffit pour les 100 points")
                .doesNotContain("GUIDE.md");
    }
}
