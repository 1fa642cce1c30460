@import gossipkit.grading.mutation.PitFindings

@param PitFindings pit

@if(pit.variants().isEmpty() || pit.variantsPending())
<span class="badge">${pit.variantsText()}</span>
@else
@template.mutation.outcome(outcome = pit.ofVariants())
@endif
