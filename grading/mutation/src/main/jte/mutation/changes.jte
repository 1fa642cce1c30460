@import gossipkit.grading.mutation.report.InstructorPage

@param InstructorPage page

<%-- Only the mutant that a link leads to is shown. --%>
@for(var result : page.report().matrix().mutants())
<section class="card stack mutant" id="mutant-${result.mutant().id()}">
<h2>${result.mutant().id()}: ${result.mutant().title()}</h2>
<p>${result.score().toString()} points, ${result.verdict()}. ${result.mutant().wrong()}</p>
@template.mutation.diff(report = page.report(), id = result.mutant().id())
<p><a href="#matrix">Back to the matrix</a></p>
</section>
@endfor
