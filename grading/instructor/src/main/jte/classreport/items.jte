@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="items">
<h2 id="items">${CohortPhrases.TASKS}</h2>
<p class="soft">Of the <span id="graded">${page.report().graded()}</span> submissions with a grade.</p>
@if(!page.report().items().isEmpty())
@template.classreport.standings(page = page, standings = page.report().items(), label = "Table of items")
@endif
</section>
