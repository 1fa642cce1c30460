@import gossipkit.grading.core.result.GradeReport
@import gossipkit.grading.report.html.ReportPage

@param ReportPage page

@if(!page.bonusItems().isEmpty() || page.report().bonusProblem().isPresent())
<section class="card stack" aria-labelledby="bonus">
<h2 id="bonus">Bonus</h2>
@if(page.report().bonusProblem().isPresent())
<p class="bad">not graded</p>
<pre class="wrapped quoted reason">${page.report().bonusProblem().get()}</pre>
@else
<p><strong id="bonus-score" class="number">${page.report().bonus().toString()}</strong> <span class="soft">of ${page.report().bonusMax()}, not part of the score; xp ${page.report().xp()}</span></p>
<ol class="items">
@for(var item : page.bonusItems())
<li>@template.report.item(view = item)</li>
@endfor
</ol>
@endif
</section>
@endif
