@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.report.text.GuaranteesText

@param ReportPage page

<section class="card stack first" aria-labelledby="guarantees">
<h2 id="guarantees">Guarantees</h2>
<p class="soft">All must hold for a pass.</p>
@for(var check : page.report().guarantees())
<p>@template.piece.badge(text = GuaranteesText.word(check), tone = check.passed() ? Tone.GOOD : Tone.BAD) <strong>${GuaranteesText.sentence(page.report().lab(), check)}</strong></p>
@if(check.message().isPresent())
<p class="quoted">${check.message().get().found()}</p>
@endif
@if(page.report().leadingGuarantee().filter(check::equals).isPresent())
@template.piece.hints(hints = check.hints(page.hintSteps()))
@endif
@if(!check.isUnwritten() && check.replayCommand(page.subject()).isPresent())
@template.piece.command(line = check.replayCommand(page.subject()).get())
@endif
@endfor
</section>
