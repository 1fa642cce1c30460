@import gossipkit.grading.core.diagram.Drawing

@param Drawing drawing
!{var steps = drawing.steps();}

<%-- A wide screen shows only the notes that overflow. A screen reader gets the same from the picture's steps. --%>
<ol class="plain step-notes" aria-hidden="true">
@for(int row = 0; row <= steps.size(); row++)
@for(var printed : drawing.diagram().printedBefore(row))
<li class="printed quoted">&gt; ${printed.text()}</li>
@endfor
@if(row < steps.size())
!{var step = steps.get(row);}
<li class="quoted${step.breaksRule() ? " breaks" : ""}${step.overflows() ? " overflows" : ""}" data-row="${row}">${step.breaksRule() ? "► " : ""}${step.key()} ${step.title()}@for(var field : step.fields())<span class="field">~ ${field.text()}</span>@endfor</li>
@endif
@endfor
</ol>
