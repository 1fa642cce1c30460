@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="bonus">
<h2 id="bonus">${CohortPhrases.BONUS}</h2>
<p class="soft">${CohortPhrases.TRIED}: <span id="tried">${page.report().bonusTried()}</span> of ${page.report().graded()}.</p>
@template.classreport.standings(page = page, standings = page.report().bonus(), label = "Table of the bonus")
</section>
