@import gossipkit.grading.core.result.FailureGroup
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.report.text.FailureText

@param FailureGroup group
@param ReportPage page

<section id="${group.first().id()}" class="card stack first" aria-labelledby="first">
<div class="row"><h2 id="first">What broke first</h2>
<p><span class="soft">${group.item().item().id()}:</span> <strong>${group.first().inWords()}</strong>${FailureText.worth(group.first())} @template.piece.badge(text = FailureText.word(group.first()), tone = Tone.BAD)</p></div>
@template.report.explanation(check = group.first(), page = page)
@if(group.repeatsInWords().isPresent())
<p class="soft">${group.repeatsInWords().get()}.</p>
@endif
</section>
