@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.text.ReportMark
@import gossipkit.grading.report.text.Result

@param ReportPage page

<section class="card score stack" aria-label="Result">
@if(page.isGraded())
@if(page.limitedMark().isPresent())
<p class="total"><span class="soft">mark of the code:</span> <strong id="limited-mark" class="number ${page.tone().css()}">${page.limitedMark().get().toString()}</strong> <span class="soft">of ${page.report().maxScore()}, ${ReportMark.whyLower(page.report())}</span></p>
@endif
<p class="total${page.scoreCounts() ? "" : " minor"}">@if(!page.scoreCounts())<span class="soft">score of the checks:</span> @endif<strong id="score" class="number ${page.tone().css()}">${page.report().score().toString()}</strong> <span class="soft">of <span id="max-score">${page.report().maxScore()}</span></span></p>
<div class="scale" style="--mark: ${Result.isOfOneTask(page.report()) ? 100 : page.report().lab().passMark()}%">
@template.piece.bar(part = page.report().score().tenths(), whole = page.tenthsMax(), tone = page.tone())
</div>
<p class="row">@template.piece.badge(text = page.result(), tone = page.tone())<span class="soft">${page.scope()}</span></p>
@if(page.mark().isPresent() && page.limitedMark().isEmpty())
<p id="mark"><strong>${page.mark().get()}</strong></p>
@endif
@if(page.next().isPresent())
<p>Next: <strong class="quoted">${page.next().get()}</strong></p>
@endif
@if(page.failsDespitePoints() && page.mark().isEmpty())
<p class="soft">The points are enough, but a pass needs more.</p>
@endif
@for(var obstacle : page.obstacles())
<p class="bad"><strong>${obstacle}</strong></p>
@endfor
<p class="soft">${page.checks()}</p>
@if(Result.advice(page.report()).isPresent())
<p class="soft">${Result.advice(page.report()).get()}. Each task shows its own.</p>
@endif
@else
<h2 class="bad">${page.result()}</h2>
@if(page.apology().isPresent())
<p><strong>${page.apology().get()}</strong></p>
@endif
@endif
@if(page.reason().isPresent())
<pre class="wrapped quoted reason">${page.reason().get()}</pre>
@endif
@if(!page.report().verdict().hasScore())
<p class="soft" id="no-score">no score</p>
@elseif(!page.isGraded())
<p class="soft">score <strong id="score">${page.report().score().toString()}</strong> of <span id="max-score">${page.report().maxScore()}</span></p>
@endif
</section>
