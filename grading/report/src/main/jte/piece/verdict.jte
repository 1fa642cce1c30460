@import gossipkit.grading.report.html.ReplayPage
@import gossipkit.grading.report.html.Tone

@param ReplayPage replay

<section class="card stack verdict" aria-label="What came of the run">
<p>@template.piece.badge(text = replay.verdict(), tone = replay.check().passed() ? Tone.GOOD : Tone.BAD)</p>
@if(!replay.check().passed())
@template.piece.failure(check = replay.check())
@template.piece.hints(hints = replay.check().hints(replay.hintSteps()))
@endif
</section>
