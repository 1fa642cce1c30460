@import gossipkit.grading.core.base.KitVersion
@import gossipkit.grading.core.base.Verdict
@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.exam.TestsClassReport
@import gossipkit.grading.report.html.Tone

@param TestsClassReport all
!{long graded = all.count(Verdict.GRADED); boolean named = !all.order().anonymous(); var rows = all.shown();}

@template.layout(page = all.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${KitVersion.text()} · lab ${all.order().lab().id()}</p>
<h1>Cohort report: own tests</h1>
@template.piece.course(terms = all.order().lab().terms())
</header>
<main class="stack">
@template.classreport.notices(marks = all.shownMarks(), links = all.links())
<section class="card stack" aria-labelledby="submissions">
<h2 id="submissions">Submissions</h2>
<p>${graded} of ${rows.size()} were graded. A test is wrong if it fails on a correct implementation.</p>
@template.classreport.filter()
<div class="scroll" tabindex="0" role="group" aria-label="Table of submissions">
<table class="sortable submissions">
<thead><tr>
<th scope="col"><button type="button">Submission</button></th>
<th scope="col" class="right"><button type="button">Score</button></th>
<th scope="col" class="right"><button type="button">Final mark</button></th>
<th scope="col" class="right"><button type="button">Mutants killed</button></th>
<th scope="col" class="right"><button type="button">Tests</button></th>
<th scope="col" class="right"><button type="button">Wrong tests</button></th>
<th scope="col"><button type="button">Result</button></th>
</tr></thead>
<tbody>
@for(int i = 0; i < rows.size(); i++)
!{var row = rows.get(i); var report = row.report(); boolean ran = report.verdict() == Verdict.GRADED;}
<tr>
<th scope="row" class="quoted">
@if(named)
<a href="${row.link()}">${TestsClassReport.name(row)}</a>
@else
${i + 1}
@endif
</th>
<td class="number right" data-value="${report.verdict().hasScore() ? report.score().tenths() : -1}">${row.score()}</td>
@template.classreport.mark(marks = all.marks(), submission = row.name())
<td class="number right" data-value="${report.killed()}">${ran ? "" + report.killed() : ""}</td>
<td class="number right" data-value="${report.tests().size()}">${ran ? "" + report.tests().size() : ""}</td>
<td class="number right" data-value="${report.wrong()}">${ran ? "" + report.wrong() : ""}</td>
<td>@template.piece.badge(text = ClassPage.title(report.verdict()), tone = ran ? Tone.GOOD : Tone.WARN)
@if(named && !ran)
<p class="soft quoted">${row.reason()}</p>
@endif
</td>
</tr>
@endfor
</tbody>
</table>
</div>
</section>
@template.classreport.marks(marks = all.shownMarks())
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
