@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.mutation.PitOutcome

@param PitOutcome outcome

@if(outcome.results().isPresent())
@template.mutation.score(score = outcome.results().get().score(), origins = outcome.origins())
<p class="soft">${outcome.breakdown()}</p>
@else
@template.piece.badge(text = outcome.text(), tone = outcome.stale() ? Tone.WARN : Tone.PLAIN)
@endif
