@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.text.FailureText
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.html.SuspectsView

@param CheckReport check
@param ReportPage page
@param boolean open

@template.piece.fold(id = check.id(), open = open, summary = @`
<span class="check">
<span class="row"><strong>${check.inWords()}</strong>
@template.piece.badge(text = FailureText.word(check), tone = Tone.BAD)
@if(check.essential())
@template.piece.badge(text = "essential", tone = Tone.WARN)
@endif
</span>
<span class="brief soft quoted">${FailureText.reason(check, ReportPage.BRIEF_CHARS_MAX)}</span>
</span>
`, content = @`
<div class="stack">
@if(check.essential())
<p class="soft">Essential: the task scores 0 until this check passes.</p>
@endif
@template.piece.failure(check = check)
@if(check.diagram().isPresent())
@template.report.drawing(drawing = new Drawing(check.diagram().get()), name = check.inWords())
@endif
@template.piece.hints(hints = check.hints(page.hintSteps()))
@if(check.suspects().areShownWith(page.hintSteps()))
@template.report.suspects(view = new SuspectsView(check.suspects()))
@endif
@if(check.replayCommand(page.subject()).isPresent())
<div><p class="eyebrow">Run it again</p>
@template.piece.command(line = check.replayCommand(page.subject()).get())
</div>
@endif
</div>
`)
