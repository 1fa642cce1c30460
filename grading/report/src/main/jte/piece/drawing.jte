@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.report.html.VersionKey

@param Drawing drawing
@param String name

<figure class="run${drawing.fitsPhone() ? "" : " listed"}">
<figcaption class="soft"><span class="quoted">${drawing.diagram().header()}</span>
@for(var note : drawing.diagram().notes())
<br><span class="quoted">${note}</span>
@endfor
</figcaption>
<div class="scroll" tabindex="0" role="group" aria-label="The run that breaks: ${name}">
<div class="picture" style="--width: ${drawing.width()}; --columns: ${drawing.widthOnPhone()}; --height: ${drawing.height()}">
<svg width="${drawing.width()}" height="${drawing.height()}" viewBox="0 0 ${drawing.width()} ${drawing.height()}" role="group" aria-label="Space-time diagram, time downwards">
<text class="when" x="60" y="14">${drawing.diagram().unit()}</text>
@for(var line : drawing.lifelines())
<text class="member" x="${line.x()}" y="14">${line.name()}</text>
<path class="life" d="${line.path()}"/>
@endfor
@for(var path : drawing.timerPaths())
<path class="timer" d="${path}"/>
@endfor
@for(var gap : drawing.gaps())
<text class="when" x="60" y="${gap.y() + 4}">⋯</text><text class="said" x="92" y="${gap.y() + 4}">${gap.text()}</text>
@endfor
@for(var step : drawing.steps())
@template.piece.step(step = step)
@endfor
@for(var printed : drawing.printed())
<text class="when" x="60" y="${printed.y() + 4}">${printed.line().at()}</text><text class="printed" x="84" y="${printed.y() + 4}">&gt; ${printed.line().text()}</text>
@endfor
</svg>
</div>
</div>
@template.piece.notes(drawing = drawing)
<div class="chosen" aria-live="polite">
<p class="told soft quoted">Choose a step with the pointer, Tab or the arrow keys to see its details.</p>
@for(var row : drawing.diagram().rows())
@if(row.call().flatMap(call -> call.held()).isPresent())
@template.piece.held(call = row.call().get())
@endif
@endfor
</div>
!{var version = VersionKey.of(drawing.diagram());}
<p class="legend soft">@if(drawing.marksStep())<strong class="blamed">► the step that breaks the rule</strong> · @endif<span class="mono">o</span>&nbsp;call · <span class="mono">[3]</span>&nbsp;its number (a call without an effect may have no row) · <span class="mono">┊</span>&nbsp;timer · <span class="mono">!</span>&nbsp;changed · <span class="mono">#</span>&nbsp;crashed · <span class="mono">X</span>&nbsp;lost · <span class="mono">*</span>&nbsp;done by the check · <span class="mono">&gt;</span>&nbsp;printed@if(version.isPresent()) · <span class="mono">${"@0"}</span>&nbsp;${version.get().meaning()}@endif</p>
</figure>
