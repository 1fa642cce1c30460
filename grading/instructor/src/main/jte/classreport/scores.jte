@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.Spread

@param ClassPage page
!{var scores = page.report().scores();}
!{Spread spread = scores.spread().orElse(null);}

<section class="card stack" aria-labelledby="scores">
<h2 id="scores">Scores of the checks</h2>
<p class="soft">${CohortPhrases.SCORES}</p>
<dl class="figures minor">
<div><dt>submissions</dt><dd class="number" id="total">${page.report().rows().size()}</dd></div>
<div><dt>graded</dt><dd class="number" id="count">${scores.count()}</dd></div>
@if(spread != null)
@template.classreport.spread(spread = spread, idPrefix = "")
@endif
</dl>
<figure>
<figcaption class="soft">How many submissions have a score from 0, from 10, and so on: <span class="swatch passed"></span> passed, <span class="swatch"></span> not passed. A pass needs ${page.passMark()} points, but a serious bug can prevent it at any score. Submissions that could not be run are left out, even if their mark is 0.</figcaption>
@template.classreport.histogram(scores = scores, from = bin -> Integer.toString(bin.from()), idPrefix = "")
</figure>
<ul class="verdicts">
@for(var one : page.report().verdicts().entrySet())
@if(one.getValue() > 0)
<li><span class="number" data-verdict="${one.getKey().name()}">${one.getValue()}</span> ${ClassPage.title(one.getKey())}</li>
@endif
@endfor
</ul>
</section>
