@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="rules">
<h2 id="rules">${CohortPhrases.RULES}</h2>
@if(!page.report().starters().isEmpty())
<p id="starters">${CohortPhrases.STARTERS} @template.classreport.names(page = page, submissions = page.report().starters()).</p>
@endif
@if(page.report().rules().isEmpty())
<p class="soft">No code that a learner has written fails a check that names a rule.</p>
@else
<p class="soft">${CohortPhrases.RULES_NOTE} Open a rule to see the smallest failure in the cohort.</p>
<ol class="rules">
@for(var one : page.commonest())
<li>@template.classreport.rule(one = one, graded = page.report().graded())</li>
@endfor
</ol>
@if(!page.lessCommon().isEmpty())
@template.piece.fold(id = "less-common", summary = @`<span>${page.lessCommon().size()} more rules</span>`, content = @`
<ol class="rules">
@for(var one : page.lessCommon())
<li>@template.classreport.rule(one = one, graded = page.report().graded())</li>
@endfor
</ol>
`)
@endif
@endif
</section>
