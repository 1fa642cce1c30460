@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.mutation.Survivor

@param Survivor survivor

!{var mutation = survivor.mutation();}
<div class="survivor stack">
<p><span class="mono">${mutation.method()}</span>, line ${mutation.line()}: ${survivor.description()}
@template.piece.badge(text = mutation.exclusion().map(one -> one.kind().label()).orElse("open"), tone = mutation.isOpen() ? Tone.BAD : mutation.leavesDenominator() ? Tone.PLAIN : Tone.WARN)</p>
<p class="line"><code>${mutation.source()}</code></p>
<dl class="parts">
@if(!mutation.isOpen())
<div class="part"><dt>reason</dt><dd>${mutation.exclusion().get().reason()}</dd></div>
@endif
<div class="part"><dt>${survivor.run().isPresent() ? "witness" : "no witness"}</dt><dd class="quoted">${survivor.evidence()}</dd></div>
@if(survivor.run().flatMap(run -> run.answers()).isPresent())
!{var answers = survivor.run().get().answers().get();}
<div class="part"><dt>original</dt><dd class="quoted mono">${answers.expected()}</dd></div>
<div class="part"><dt>mutant</dt><dd class="quoted mono">${answers.found()}</dd></div>
@endif
</dl>
@if(survivor.run().flatMap(run -> run.diagram()).isPresent())
<p class="soft">${survivor.runHeading()}:</p>
<pre class="quoted" tabindex="0" role="group" aria-label="${survivor.runHeading()}">${survivor.run().get().diagram().get()}</pre>
@endif
@if(mutation.isOpen())
<p><strong>If it breaks a rule,</strong>
@if(survivor.killer().isPresent())
add <a href="#suggested-${survivor.killer().getAsInt()}">suggested test ${survivor.killer().getAsInt()}</a>.
@else
${survivor.remedy()}
@endif
@if(mutation.witness().isPresent() && survivor.killer().isEmpty())
Start from the check <span class="mono">${mutation.witness().get().check()}</span>, which is <span class="mono">${mutation.witness().get().method()}</span>.
@endif
@if(survivor.replay().isPresent())
This command repeats the run on the original:
@endif
</p>
@if(survivor.replay().isPresent())
@template.piece.command(line = survivor.replay().get())
@endif
<p><strong>If no check can kill it,</strong> add this line to <span class="mono">${survivor.target().exclusionsFile()}</span>. Below it, indented by four spaces, write <code>equivalent:</code>, <code>unspecified:</code> or <code>not tested:</code>, and the reason.</p>
@template.piece.command(line = mutation.entry())
@endif
</div>
