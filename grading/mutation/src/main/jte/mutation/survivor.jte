@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.mutation.Survivor
@import gossipkit.grading.mutation.report.Reruns

@param Survivor survivor

!{var mutation = survivor.mutation();}
!{var replay = survivor.replay(Reruns.kitInFiles());}
!{var changed = survivor.changedLine();}
<div class="survivor stack">
<p><span class="mono">${mutation.method()}</span>, line ${mutation.line()}${changed.isPresent() ? "" : ": " + survivor.description()}
@template.piece.badge(text = mutation.exclusion().map(one -> one.kind().label()).orElse("open"), tone = mutation.isOpen() ? Tone.BAD : mutation.leavesDenominator() ? Tone.PLAIN : Tone.WARN)</p>
@if(changed.isPresent())
<pre class="diff" tabindex="0" role="group" aria-label="The line before and after"><span class="removed">- ${mutation.source()}</span><span class="added">+ ${changed.get()}</span></pre>
@else
<p class="line"><code>${mutation.source()}</code></p>
@endif
<dl class="parts">
@if(!mutation.isOpen())
<div class="part"><dt>reason</dt><dd>${mutation.exclusion().get().reason()}</dd></div>
@endif
<div class="part"><dt>${survivor.isNoticed() ? "marking" : survivor.run().isPresent() ? "witness" : "no witness"}</dt><dd class="quoted">${survivor.evidence()}</dd></div>
@if(survivor.run().flatMap(run -> run.answers()).isPresent())
!{var answers = survivor.run().get().answers().get();}
<div class="part"><dt>original</dt><dd class="quoted mono">${answers.expected()}</dd></div>
<div class="part"><dt>mutant</dt><dd class="quoted mono">${answers.found()}</dd></div>
@endif
</dl>
@if(!mutation.coveredBy().isEmpty())
<details open="${mutation.coveredBy().size() <= 5}"><summary>Checks that reach it: ${mutation.coveredBy().size()}</summary><p class="mono">${String.join(", ", mutation.coveredBy())}</p></details>
@endif
@if(survivor.run().flatMap(run -> run.diagram()).isPresent())
<p class="soft">${survivor.runHeading()}:</p>
<pre class="quoted" tabindex="0" role="group" aria-label="${survivor.runHeading()}">${survivor.run().get().diagram().get()}</pre>
@endif
@if(mutation.isOpen() && !survivor.isNoticed())
<p>
@if(survivor.killer().isPresent())
It is killed by <a href="#suggested-${survivor.killer().getAsInt()}">suggested test ${survivor.killer().getAsInt()}</a>.
@elseif(survivor.startingPoint().isPresent())
Start from the check <span class="mono">${survivor.startingPoint().get().check()}</span>, which is <span class="mono">${survivor.startingPoint().get().method()}</span>.
@endif
@if(replay.isPresent())
This command repeats the run on the original:
@endif
</p>
@if(replay.isPresent())
@template.piece.command(line = replay.get())
@endif
<p>Its exclusion, for <span class="mono">${survivor.target().exclusionsFile()}</span>:</p>
@template.piece.command(line = mutation.entry())
@endif
</div>
