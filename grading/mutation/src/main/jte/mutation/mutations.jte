@import gossipkit.grading.mutation.report.InstructorReport
@import gossipkit.grading.mutation.PitOutcome

@param InstructorReport report
@param boolean open

@for(PitOutcome outcome : report.pit().all())
!{var survivors = report.survivorsOf(outcome).stream().filter(one -> one.mutation().isOpen() == open).toList();}
@if(!survivors.isEmpty())
!{String name = outcome == report.pit().reference() ? "pit" : outcome.name().replace(' ', '-');}
@template.piece.fold(id = (open ? "survivors-" : "exclusions-") + name, open = true, summary = @`
<span>PIT on the ${outcome.name()}: ${survivors.size()} ${open ? "open" : "with an exclusion"}; ${outcome.results().get().score().toString()} killed</span>
`, content = @`
@for(var survivor : survivors)
@template.mutation.survivor(survivor = survivor)
@endfor
`)
@endif
@endfor
