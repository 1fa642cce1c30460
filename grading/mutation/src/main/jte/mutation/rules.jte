@import gossipkit.grading.mutation.report.InstructorPage
@import gossipkit.grading.mutation.report.RuleCoverage

@param InstructorPage page

<section class="card">
@template.piece.fold(id = "rules", summary = @`<h2>Rules, with their checks and mutants</h2>`, content = @`
<div class="scroll" tabindex="0" role="region" aria-label="Rules">
<table class="rules">
<thead><tr><th scope="col">rule</th><th scope="col">checks</th><th scope="col">written mutants</th></tr></thead>
<tbody>
@for(RuleCoverage row : page.rules())
<tr id="rule-${row.rule().id()}">
<td><strong>${row.rule().id()}</strong> ${row.rule().sentence()}</td>
<td class="mono">@if(row.checks().isEmpty())none@endif
@for(String check : row.checks())
<div>${check}</div>
@endfor
</td>
<td class="mono">@if(row.mutants().isEmpty())none@endif
@for(var result : row.mutants())
<div><a href="${page.link(result)}" title="${result.mutant().title()}">${result.mutant().id()}</a></div>
@endfor
</td>
</tr>
@endfor
</tbody>
</table>
</div>
`)
</section>
