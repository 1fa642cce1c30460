@import gossipkit.grading.instructor.mutation.PitOutcome

@param PitOutcome outcome

<dt>PIT on the ${outcome.name()}</dt>
@if(outcome.results().isPresent())
<dd>killed / (all - ${outcome.results().get().proven()} proven equivalent) = ${outcome.text()}</dd>
@else
<dd>${outcome.text()}</dd>
@endif
