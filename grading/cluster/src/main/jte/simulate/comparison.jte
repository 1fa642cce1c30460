@import gossipkit.grading.cluster.experiment.ComparisonPage

@param ComparisonPage page

!{var table = page.table();}
@template.layout(page = page.page(), content = @`
<header class="page-head">
<h1><span class="quoted">${page.title()}</span></h1>
<p class="soft quoted" id="settings">${page.settings()}</p>
@template.piece.course()
</header>
<main class="stack">
<section class="card stack" aria-label="Figures">
<div class="scroll" role="group" aria-label="The table" tabindex="0"><table id="figures">
<thead><tr><th scope="col">figure</th>@for(var candidate : table.candidates())<th scope="col" class="quoted">${table.labelOf(candidate)}</th>@endfor</tr></thead>
<tbody>
@for(int index = 0; index < table.lines().size(); index++)
!{var line = table.lines().get(index);}
@if(table.beginsSection(index))
<tr><th scope="colgroup" colspan="${table.candidates().size() + 1}">${line.heading()}</th></tr>
@endif
<tr><th scope="row" class="${line.isDetail() ? "detail" : "figure"}">${line.title().strip()}</th>@for(var cell : line.cells())<td class="number${cell.best() ? " best" : ""}">${cell.text()}</td>@endfor</tr>
@endfor
</tbody>
</table></div>
@for(var outcome : table.outcomes())
<p class="quoted">${outcome}</p>
@endfor
<p class="soft notes">${String.join(" ", table.notes())}</p>
</section>
<section class="card stack" aria-labelledby="charts">
<h2 id="charts">Over time</h2>
<p class="soft notes">Each thin line is one seed, and the thick line is their median. The panels of a chart have the same axes.</p>
@for(var chart : page.charts())
@template.simulate.chart(chart = chart)
@endfor
</section>
<section class="card stack" aria-labelledby="play">
<h2 id="play">Play a run</h2>
<dl class="runs" id="runs">
@for(var candidate : table.candidates())
<dt class="quoted">${table.labelOf(candidate)}</dt>
<dd>@for(var run : candidate.runs())<a href="${page.linkTo().apply(run)}">seed ${run.scenario().settings().seed()}</a> @endfor</dd>
@endfor
</dl>
</section>
</main>
`)
