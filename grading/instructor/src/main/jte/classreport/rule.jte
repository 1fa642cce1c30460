@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.RuleStanding
@import gossipkit.grading.report.html.Tone

@param RuleStanding one
@param int graded

@template.piece.fold(id = "rule-" + one.rule(), summary = @`
<span class="rule"><strong>${one.rule().id()}</strong><span class="sentence">${one.rule().sentence()}</span>@template.piece.bar(part = one.submissions(), whole = graded, tone = Tone.BAD)<span class="number right"><span data-rule="${one.rule().id()}">${one.submissions()}</span> <span class="share soft">${ClassPage.percent(one.submissions(), graded)}</span></span></span>
`, content = @`
<div class="example stack">
<p class="mono soft">${one.example().check()}</p>
<p class="quoted said">${one.example().message()}</p>
@if(one.example().diagram().isPresent())
<pre class="quoted" tabindex="0" role="group" aria-label="The run that breaks ${one.rule().id()}">${one.example().diagram().get()}</pre>
@endif
</div>
`)
