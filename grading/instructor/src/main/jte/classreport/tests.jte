@import gossipkit.grading.core.base.KitVersion
@import gossipkit.grading.core.base.Verdict
@import gossipkit.grading.instructor.exam.TestsClassReport

@param TestsClassReport all
!{long graded = all.count(Verdict.GRADED); var table = all.table();}

@template.layout(page = all.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${KitVersion.text()} · lab ${all.order().lab().id()}</p>
<h1>Cohort report: own tests</h1>
@template.piece.course(terms = all.order().lab().terms())
<p class="soft">${graded} of ${all.rows().size()} submissions were graded. A test is wrong if it fails on a correct implementation.</p>
</header>
<main class="stack">
@template.classreport.marks(marks = table.marks())
@template.classreport.learners(table = table)
@template.classreport.notices(marks = table.marks(), links = all.links())
@if(graded > 0)
<section class="card stack" aria-labelledby="mutants">
<h2 id="mutants">Mutants</h2>
<p>The mistakes that the fewest submissions find come first.</p>
<div class="scroll" tabindex="0" role="group" aria-label="Table of mutants">
<table class="sortable">
<thead><tr>
<th scope="col"><button type="button">Mutant</button></th>
<th scope="col"><button type="button">Rule</button></th>
<th scope="col" class="right"><button type="button">Points</button></th>
<th scope="col" class="right" aria-sort="ascending"><button type="button">Found by</button></th>
</tr></thead>
<tbody>
@for(var found : all.mutants())
<tr>
<th scope="row">${found.mutant().id()}<p class="soft">${found.mutant().title()}</p></th>
<td>${found.mutant().rule()}</td>
<td class="number right" data-value="${found.points().tenths()}">${found.points().toString()}</td>
<td class="number right" data-value="${found.finders()}">${found.finders()} of ${graded}</td>
</tr>
@endfor
</tbody>
</table>
</div>
</section>
@endif
@template.classreport.files(upload = all.marks().upload(), ofCode = false)
</main>
`)
