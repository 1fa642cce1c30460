@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.report.html.ReportPage

@param ReportPage page
@param CheckReport check

@if(check.message().isPresent())
@if(check.message().get().quote().isPresent())
<p><span class="soft">The page:</span> ${check.message().get().quote().get()}</p>
@endif
<p class="quoted">${check.message().get().found()}</p>
@endif
@if(check.diagram().isPresent())
!{var diagram = check.diagram().get();}
@if(diagram.beliefs().isPresent())
@template.report.beliefs(chart = diagram.beliefs().get(), diagram = diagram)
@endif
@template.piece.fold(id = check.id(), open = diagram.beliefs().isEmpty() && check.breaksGuarantee(), summary = @`Steps of the run`, content = @`
@template.piece.drawing(drawing = new Drawing(diagram), name = check.inWords())
`)
@endif
@if(page.report().diagnosis().leadingGuarantee().filter(check::equals).isPresent())
@template.piece.hints(hints = check.hints(page.hintSteps()))
@endif
@template.report.replayCommands(commands = page.commands(), check = check)
