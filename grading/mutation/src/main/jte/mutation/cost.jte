@import gossipkit.grading.mutation.report.MutationPhrases
@import gossipkit.grading.mutation.MarkingCost

@param MarkingCost cost

<section class="card" id="marking">
<h2>In your course</h2>
<p><strong>${cost.summary()}.</strong> ${MutationPhrases.COULD_CATCH}</p>
@if(!cost.unpunished().isEmpty())
@template.piece.fold(id = "full-points", open = cost.unpunished().size() <= 5, summary = @`<h3>${MutationPhrases.FULL_POINTS}</h3>`, content = @`
<p>${cost.noteOnGuarantees()}</p>
<dl class="facts">
@for(var mutant : cost.unpunished())
<dt class="mono">${mutant.id()}</dt><dd>${mutant.title()}</dd>
@endfor
</dl>
`)
@endif
</section>
