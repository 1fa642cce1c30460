@import gossipkit.grading.mutation.report.InstructorPage
@import gossipkit.grading.mutation.CheckKills
@import gossipkit.grading.mutation.MutantResult

@param InstructorPage page

<section class="card stack" id="matrix">
<h2>Mutants and checks</h2>
<p class="soft">■ kills it, <span class="alone">◆</span> alone (<a href="#legend">legend</a>). You can also see <a href="mutation-report.html">all mutants in the source code</a>.
@template.mutation.origin(origins = page.report().provenance().mutants())</p>
<p><label>Checks in the order of <select id="check-order"><option value="rubric">the tasks</option><option value="kills">their kills</option></select></label></p>
<div class="scroll" tabindex="0" role="region" aria-label="Mutants and checks">
<table class="matrix sortable">
<thead><tr>
<th scope="col"><button type="button">mutant</button></th>
<th scope="col" class="score"><button type="button">score</button></th>
<th scope="col" class="verdict"><button type="button">verdict</button></th>
<th scope="col"><button type="button">kills</button></th>
@for(CheckKills check : page.checks())
<th scope="col" class="check" data-kills="${check.kills().size()}"><button type="button" title="${check.check()}">${check.check()}</button></th>
@endfor
</tr></thead>
<tbody>
@for(MutantResult result : page.report().matrix().compiled())
!{String id = result.mutant().id();}
<tr>
<th scope="row"><a href="${page.link(result)}" title="${result.mutant().title()}">${id}</a></th>
<td class="number score" data-value="${result.score().tenths()}">${result.score().toString()}</td>
<td class="verdict">${result.verdict()}</td>
<td class="number" data-value="${result.killedBy().size()}">${result.killedBy().size()}</td>
@for(CheckKills check : page.checks())
@if(check.alone().contains(id))
<td class="alone" data-value="2">◆</td>
@elseif(check.kills().contains(id))
<td class="kills" data-value="1">■</td>
@else
<td data-value="0"></td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table>
</div>
</section>
