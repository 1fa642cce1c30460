@import gossipkit.grading.mutation.report.InstructorPage

@param InstructorPage page

<%-- Only the mutant that a link leads to is shown. --%>
@for(var result : page.report().matrix().mutants())
<section class="card stack mutant" id="mutant-${result.mutant().id()}">
<h2>${result.mutant().id()}: ${result.mutant().title()}</h2>
<p>${result.mutant().wrong()}</p>
<dl class="facts">
<dt>result</dt><dd>${result.score().toString()} points, ${result.verdict()}</dd>
<dt>it loses</dt><dd>${result.costText()}</dd>
@if(result.passes().isPresent())
<dt>a learner with this bug</dt><dd>${result.passes().get() ? "passes" : "does not pass"}</dd>
@endif
<dt>killed by</dt><dd class="mono">@if(result.killedBy().isEmpty())no check@endif
@for(String check : result.killedBy())
<div>${check}</div>
@endfor
</dd>
@if(!result.failsAtNoCost().isEmpty())
<dt>fails at no cost</dt><dd class="mono">${String.join(", ", result.failsAtNoCost())}</dd>
@endif
</dl>
@template.mutation.diff(report = page.report(), id = result.mutant().id())
<p><a href="#matrix">Back to the matrix</a></p>
</section>
@endfor
