@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.Spread

@param ClassPage page
!{var scores = page.report().scores();}
!{Spread spread = scores.spread().orElse(null);}

<section class="card stack" aria-labelledby="scores">
<h2 id="scores">Scores</h2>
<p class="soft">These figures count submissions and only the checks of their code, before lateness and adjustments.</p>
<dl class="figures">
<div><dt>submissions</dt><dd class="number" id="total">${page.report().rows().size()}</dd></div>
<div><dt>graded</dt><dd class="number" id="count">${scores.count()}</dd></div>
@if(spread != null)
<div><dt>median</dt><dd class="number" id="median">${spread.median().toString()}</dd></div>
<div><dt>quartiles</dt><dd class="number"><span id="lower">${spread.lower().toString()}</span> <span class="soft">and</span> <span id="upper">${spread.upper().toString()}</span></dd></div>
<div><dt>mean</dt><dd class="number" id="mean">${spread.mean().toString()}</dd></div>
@endif
</dl>
<figure>
<figcaption class="soft">Submissions that could not be run are left out here, even if their mark is 0. The pass mark is ${page.passMark()}. Green, at the bottom: passed. Red: not passed.</figcaption>
<ol class="histogram">
@for(var bin : scores.histogram())
<li><span class="hidden">${bin.label()} points:</span><span class="number count" data-bin="${bin.from()}">${bin.count()}</span><span class="hidden">, of which ${bin.passed()} passed</span><span class="column" aria-hidden="true"><span style="height: ${page.height(bin)}%"><span class="passed" style="height: ${page.passedHeight(bin)}%"></span></span></span><span class="soft number from" aria-hidden="true">${bin.from()}</span></li>
@endfor
</ol>
</figure>
<ul class="verdicts">
@for(var one : page.report().verdicts().entrySet())
@if(one.getValue() > 0)
<li><span class="number" data-verdict="${one.getKey().name()}">${one.getValue()}</span> ${ClassPage.title(one.getKey())}</li>
@endif
@endfor
</ul>
</section>
