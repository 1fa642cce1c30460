@import gossipkit.grading.mutation.Exclusion

@for(Exclusion.Kind kind : Exclusion.Kind.values())
<dt>${kind.label()}</dt><dd>${kind.meaning()}</dd>
@endfor
