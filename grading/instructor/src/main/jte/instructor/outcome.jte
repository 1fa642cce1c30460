@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.instructor.mutation.PitOutcome

@param PitOutcome outcome

@if(outcome.results().isPresent())
@template.instructor.score(score = outcome.results().get().score(), origins = outcome.origins())
<p class="soft">${outcome.results().get().breakdown()}</p>
@else
@template.piece.badge(text = outcome.text(), tone = outcome.stale() ? Tone.WARN : Tone.PLAIN)
@endif
