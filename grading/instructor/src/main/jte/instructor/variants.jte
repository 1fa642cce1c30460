@import gossipkit.grading.instructor.mutation.PitFindings

@param PitFindings pit

@if(pit.variants().isEmpty() || pit.variantsPending())
<span class="badge">${pit.variantsText()}</span>
@else
@template.instructor.outcome(outcome = pit.ofVariants())
@endif
