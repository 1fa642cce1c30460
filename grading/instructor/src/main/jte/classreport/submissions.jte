@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="submissions">
<h2 id="submissions">Submissions</h2>
@template.classreport.filter()
<div class="scroll" tabindex="0" role="group" aria-label="Table of submissions">
<table class="sortable submissions">
<thead><tr>
<th scope="col" aria-sort="ascending"><button type="button">Submission</button></th>
<th scope="col" class="right"><button type="button">Score</button></th>
<th scope="col" class="right"><button type="button">Final mark</button></th>
@if(page.report().bonusTried() > 0)
<th scope="col" class="right"><button type="button">Bonus</button></th>
@endif
<th scope="col"><button type="button">Result</button></th>
<th scope="col"><button type="button">Failed checks</button></th>
@if(page.report().withoutMutants().isEmpty())
<th scope="col"><button type="button">${CohortPhrases.SAME_CHECKS}</button></th>
@endif
<th scope="col" class="right"><button type="button">Seconds</button></th>
</tr></thead>
<tbody>
@for(var row : page.report().rows())
@template.classreport.submission(page = page, row = row, withBonus = page.report().bonusTried() > 0)
@endfor
</tbody>
</table>
</div>
</section>
