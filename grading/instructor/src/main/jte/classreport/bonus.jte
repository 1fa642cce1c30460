@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="bonus">
<h2 id="bonus">Tasks of the bonus, the hardest first</h2>
<p class="soft">Of those who tried it: <span id="tried">${page.report().bonusTried()}</span> of ${page.report().graded()}.</p>
@template.classreport.standings(page = page, standings = page.report().bonus(), label = "Table of the bonus")
</section>
