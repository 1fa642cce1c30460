@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.html.ReportPage

@param ReportPage page
@param CheckReport check

@if(check.message().isPresent())
<p class="quoted">${check.message().get().found()}</p>
@endif
@if(page.report().diagnosis().leadingGuarantee().filter(check::equals).isPresent())
@template.piece.hints(hints = check.hints(page.hintSteps()))
@endif
@if(check.replayCommand(page.subject()).isPresent())
@template.piece.command(line = check.replayCommand(page.subject()).get())
@endif
