@import gossipkit.grading.report.text.FailureText
@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.html.SuspectsView

@param CheckReport check
@param ReportPage page

@template.piece.failure(check = check, run = @`
@if(check.diagram().isPresent())
@template.piece.drawing(drawing = new Drawing(check.diagram().get()), name = check.inWords())
@endif
`)
@if(check.essential())
<p class="soft">Essential: ${FailureText.ESSENTIAL}.</p>
@endif
@template.piece.hints(hints = check.hints(page.hintSteps()))
@if(check.suspects().areShownWith(page.hintSteps()))
@template.report.suspects(view = new SuspectsView(check.suspects()))
@endif
@template.report.replayCommands(commands = page.commands(), check = check)
