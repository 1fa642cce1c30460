@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.text.FailureText
@import gossipkit.grading.report.html.ReportPage

@param CheckReport check
@param ReportPage page
@param boolean open

@template.piece.fold(id = check.id(), open = open, summary = @`
<span class="check">
<span class="row"><strong>${check.inWords()}</strong>${FailureText.worth(check)}
@template.piece.badge(text = FailureText.word(check), tone = Tone.BAD)
@if(check.essential())
@template.piece.badge(text = "essential", tone = Tone.WARN)
@endif
</span>
<span class="brief soft quoted">${FailureText.reason(check, ReportPage.BRIEF_CHARS_MAX)}</span>
</span>
`, content = @`
<div class="stack">
@template.report.explanation(check = check, page = page)
</div>
`)
