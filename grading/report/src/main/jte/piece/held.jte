@import gossipkit.grading.core.diagram.DiagramCall

@param DiagramCall call

<div class="held" data-after="${call.number()}" hidden>
<p><strong>After call ${call.number()}, <span class="quoted">${call.member()}</span> holds${call.held().get().isEmpty() ? " nothing" : ""}</strong>${call.changesState() ? "" : " (its queries show no change)"}</p>
<dl>
@for(var entry : call.held().get())
<dt class="quoted">${entry.name()}</dt>
@if(entry.before().isPresent())
<dd><ins class="quoted">${entry.value()}</ins><br><span class="soft">before: <span class="quoted">${entry.before().get()}</span></span></dd>
@else
<dd class="quoted">${entry.value()}</dd>
@endif
@endfor
</dl>
@if(call.moreHeld() > 0)
<p class="soft">and ${call.moreHeld()} more</p>
@endif
</div>
