@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.report.html.VersionKey

@param Drawing drawing
@param String name

<figure class="run">
<figcaption class="soft"><span class="quoted">${drawing.diagram().header()}</span>
@for(var note : drawing.diagram().notes())
<br><span class="quoted">${note}</span>
@endfor
</figcaption>
<div class="scroll" tabindex="0" role="group" aria-label="The run that breaks: ${name}">
@template.piece.picture(drawing = drawing)
@template.piece.picture(drawing = drawing.onPhone())
</div>
@template.piece.notes(drawing = drawing)
<div class="chosen" aria-live="polite">
<p class="told soft quoted">To see the details of a step, point at it, tap it, or use Tab and the arrow keys.</p>
@for(var row : drawing.diagram().rows())
@if(row.call().flatMap(call -> call.held()).isPresent())
@template.piece.held(call = row.call().get())
@endif
@endfor
</div>
!{var version = VersionKey.of(drawing.diagram());}
<p class="legend soft">@if(drawing.marksStep())<strong class="blamed">► the step that fails</strong> · @elseif(drawing.marksMoment())<strong class="blamed">► the moment at which the check fails</strong> · @endif@if(drawing.showsFields())<span class="mono">~</span>&nbsp;a field of your class, before and after the call · @endif<span class="mono">o</span>&nbsp;call · <span class="mono">[3]</span>&nbsp;its number (a call without an effect may have no row) · <span class="mono">┊</span>&nbsp;timer · <span class="mono">!</span>&nbsp;changed · <span class="mono">#</span>&nbsp;crashed · <span class="mono">X</span>&nbsp;lost · <span class="mono">*</span>&nbsp;done by the check · <span class="mono">&gt;</span>&nbsp;printed@if(version.isPresent()) · <span class="mono">${"@0"}</span>&nbsp;${version.get().meaning()}@endif</p>
</figure>
