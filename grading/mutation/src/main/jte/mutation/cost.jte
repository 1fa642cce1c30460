@import gossipkit.grading.mutation.MarkingCost

@param MarkingCost cost

<section class="card" id="marking">
<h2>In your course</h2>
<p><strong>${cost.summary()}.</strong> The scores above say what the checks could catch.</p>
@if(!cost.unpunished().isEmpty())
@template.piece.fold(id = "full-points", open = cost.unpunished().size() <= 5, summary = @`<h3>The mutants that keep full points</h3>`, content = @`
<p>${cost.noteOnGuarantees()}</p>
<dl class="facts">
@for(var mutant : cost.unpunished())
<dt class="mono">${mutant.id()}</dt><dd>${mutant.title()}</dd>
@endfor
</dl>
`)
@endif
</section>
